package dev.firedrill.operations.upgrade;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades the first control plane node ({@code kubeadm upgrade apply}): etcd, API server,
 * controller manager, scheduler and the cluster configuration. The kubelet keeps its version.
 *
 * @param name the first control plane node
 * @param to the new version
 */
public record UpgradeFirstControlPlane(NodeName name, Version to) implements Operation {

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "node " + name + " gets the installer and the images of " + to,
        "the control plane components on node " + name + " restart at " + to,
        "the cluster configuration changes to "
            + to
            + "; the installer can renew the certificates on this node");
  }

  @Override
  public String run(OperationContext context) {
    NodeShell shell = context.shell(name);
    NodeUpgrade.prepare(context, name, to);
    NodeUpgrade.awaitAllowed(context, name);
    try {
      context
          .distribution()
          .upgrade()
          .applyToFirst(shell, context.cluster().kubernetes().client(), to);
    } catch (CommandFailed failed) {
      throw new OperationFailed(
          "upgrading the control plane on node " + name,
          "it to run " + to,
          String.valueOf(failed.getMessage()),
          "read the log of the node with journalctl; if the API server answers, also run preflight");
    }
    NodeUpgrade.awaitHealthy(context, name, to);
    return "the control plane on node " + name + " runs " + to;
  }
}
