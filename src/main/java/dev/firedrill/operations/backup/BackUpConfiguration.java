package dev.firedrill.operations.backup;

import dev.firedrill.backup.BackupPart;
import dev.firedrill.history.StepAdvice;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.core.WorkingControlPlane;
import dev.firedrill.ports.NodeShell;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Copies the control plane configuration to the backup set: the cluster configuration from the API,
 * the static pod manifests of each control plane node, and the encryption configuration. Without
 * the latter, the Secrets in a snapshot of etcd are lost.
 */
public record BackUpConfiguration() implements Operation {

  @Override
  public List<String> changes() {
    return List.of("the configuration of the control planes is copied to the backup set");
  }

  @Override
  public String run(OperationContext context) {
    List<NodeName> nodes = context.cluster().topology().controlPlaneMachines();
    BackupWriter taken =
        new BackupWriter(
            context, BackupPart.CONFIGURATION, context.shell(WorkingControlPlane.of(context)));
    List<String> advice = new ArrayList<>();
    Set<String> notSaved = new LinkedHashSet<>(List.of("files of worker nodes", "data of volumes"));
    for (NodeName node : nodes) {
      NodeShell shell = context.shell(node);
      NodeRole role = context.cluster().topology().machine(node).role();
      Map<String, byte[]> files = context.distribution().backup().configuration(shell, role);
      List<String> missing = context.distribution().backup().missingFrom(files, role);
      if (!missing.isEmpty()) {
        throw new OperationFailed(
            "backing up the configuration of node " + node,
            "all files of its control plane configuration",
            "missing: " + missing,
            "start the control plane if it is stopped, and restore the missing files; then back"
                + " up again");
      }
      files.forEach((path, content) -> taken.add(node, name(node, path), content));
      notSaved.addAll(context.distribution().backup().notSaved(files));
      context
          .distribution()
          .upgrade()
          .missingFiles(shell, role)
          .forEach(
              file ->
                  advice.add(
                      "node %s: a setting names %s, which does not exist; restore it and back up again"
                          .formatted(node, file)));
    }
    taken.commit();
    return StepAdvice.append(
        "%d files of %s copied to the backup set, %s; not saved: %s"
            .formatted(
                taken.files(), nodes, context.backups().protection(), String.join(", ", notSaved)),
        advice);
  }

  /** The name in the backup set of the file with that path on a node. */
  static String name(NodeName node, String path) {
    return BackupPart.CONFIGURATION.word() + "/" + node + path;
  }
}
