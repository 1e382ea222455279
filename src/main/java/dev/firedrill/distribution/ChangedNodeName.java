package dev.firedrill.distribution;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.util.Locale;
import java.util.Optional;

/** A kubelet chooses its name at each start: the name in its settings, or else the host name. */
public final class ChangedNodeName {

  private ChangedNodeName() {}

  /**
   * The conflict if the next start would use another name than the Node object has.
   *
   * @param option the setting with the name
   * @param configured its value; it is not compared if it contains a variable
   */
  public static Optional<UpgradeConflict> on(
      NodeShell node, String option, Optional<String> configured) {
    String name = configured.orElseGet(() -> RequiredCommand.run(node, Command.of("uname", "-n")));
    return Optional.of(name.strip().toLowerCase(Locale.ROOT))
        .filter(next -> next.matches("[^$%]+") && !next.equals(node.node().value()))
        .map(
            next ->
                new UpgradeConflict(
                    "node " + node.node(),
                    "the same node name after a restart; set %s to %s"
                        .formatted(option, node.node()),
                    (configured.isPresent() ? "the setting " : "the host name ") + next,
                    Optional.empty()));
  }
}
