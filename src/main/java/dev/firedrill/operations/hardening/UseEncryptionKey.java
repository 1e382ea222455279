package dev.firedrill.operations.hardening;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import java.util.List;
import java.util.Map;

/** Lets every API server encrypt with a key that all of them can read. */
public record UseEncryptionKey(String name) implements Operation {
  @Override
  public List<String> changes() {
    return List.of(
        "API servers restart one at a time, and then write Secrets with the key " + name);
  }

  @Override
  public String run(OperationContext context) {

    Map<NodeName, KeyRing> rings = KeyRing.ofAll(context);
    if (rings.values().stream().anyMatch(ring -> !ring.providers().containsKey(name))
        || rings.values().stream().map(ring -> ring.providers().get(name)).distinct().count() > 1) {
      throw new OperationFailed(
          "using the key " + name,
          "this key on every API server",
          "an API server that could not read the new Secrets",
          "run add-encryption-key first; nothing was changed");
    }
    rings.forEach(
        (node, ring) -> {
          ring.prefer(name);
          ring.write(context, node);
        });
    return "API servers on %s write Secrets with the key %s".formatted(rings.keySet(), name);
  }
}
