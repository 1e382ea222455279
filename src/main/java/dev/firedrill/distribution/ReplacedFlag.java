package dev.firedrill.distribution;

import java.util.Optional;

/**
 * A flag that an upgrade removes, changes or adds, because the installer writes the manifest again
 * from its own configuration.
 *
 * @param program the component, for example {@code kube-apiserver}
 * @param flag the flag without its dashes
 * @param before the value in the manifest; empty if the flag is added
 * @param after the value after the upgrade; empty if the flag is removed
 * @param severe true if the component then cannot read its data
 * @param configuration where the installer keeps the flags that it writes
 */
public record ReplacedFlag(
    String program,
    String flag,
    Optional<String> before,
    Optional<String> after,
    boolean severe,
    String configuration) {

  @Override
  public String toString() {
    if (before.isEmpty()) {
      return "adds --%s=%s to %s".formatted(flag, after.orElseThrow(), program);
    }
    return after.isEmpty()
        ? "removes --%s=%s from %s".formatted(flag, before.get(), program)
        : "changes --%s of %s from %s to %s".formatted(flag, program, before.get(), after.get());
  }
}
