package dev.firedrill.operations.hardening;

import dev.firedrill.commandline.AddOnService;
import dev.firedrill.distribution.Backup;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.NodeShell;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs a KMS v2 plugin for rehearsals on the control plane nodes. Its key derives from the
 * service-account key, which they share.
 */
public record InstallKmsPlugin() implements Operation {
  @Override
  public List<String> changes() {
    return List.of("a KMS plugin runs on every control plane node");
  }

  @Override
  public String run(OperationContext context) {

    for (NodeName node : context.cluster().topology().controlPlanes()) {
      NodeShell shell = context.shell(node);
      Backup backup = context.distribution().backup();
      String key =
          backup.identity(shell).stream()
              .filter(
                  file ->
                      file.endsWith(".key")
                          && backup.serviceAccountKeys().stream().anyMatch(file::endsWith))
              .findFirst()
              .orElseThrow();
      AddOnService.start(
          shell, InstallPolicyEngine.program(context), "kms", socket(context, node), key);
    }
    return changes().get(0);
  }

  /** Beside the configuration, in a folder that the API server mounts. */
  static String socket(OperationContext context, NodeName node) {
    return Path.of(context.distribution().encryption().file(context.shell(node)))
        .resolveSibling("kms.sock")
        .toString();
  }
}
