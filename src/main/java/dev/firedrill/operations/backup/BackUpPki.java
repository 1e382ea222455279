package dev.firedrill.operations.backup;

import dev.firedrill.backup.BackupPart;
import dev.firedrill.distribution.Signers;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.core.WorkingControlPlane;
import dev.firedrill.ports.NodeShell;
import java.util.List;

/**
 * Copies the CAs and the service-account keys of the first control plane node to the backup set.
 * Without them, no client can use a cluster that was restored from a snapshot of etcd.
 */
public record BackUpPki() implements Operation {

  @Override
  public List<String> changes() {
    return List.of("the cluster's CAs and service-account keys are copied to the backup set");
  }

  @Override
  public String run(OperationContext context) {
    NodeName first = WorkingControlPlane.of(context);
    NodeShell shell = context.shell(first);
    BackupWriter taken = new BackupWriter(context, BackupPart.PKI, shell);
    List<String> elsewhere = MachinePki.external(context, first);
    Signers signers = MachinePki.holders(context, first);
    for (String path : MachinePki.ofCluster(context, first, elsewhere)) {
      byte[] content = signers.with(path).read(path);
      if (content.length == 0) {
        throw new OperationFailed(
            "backing up " + path + " of node " + first,
            "a certificate or key",
            "an empty file",
            "restore this file from an earlier backup first");
      }
      taken.add(BackupWriter.name(BackupPart.PKI, path), content, 0);
    }
    taken.commit();
    return "%d files of node %s copied to the backup set, %s%s"
        .formatted(
            taken.files(),
            first,
            context.backups().protection(),
            elsewhere.isEmpty()
                ? ""
                : "; the CA is external, so back up its key where it is kept: "
                    + elsewhere
                    + "; the certificates that it issued are part of the configuration");
  }
}
