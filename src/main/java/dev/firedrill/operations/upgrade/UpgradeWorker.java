package dev.firedrill.operations.upgrade;

import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades the configuration of a worker node ({@code kubeadm upgrade node}). The kubelet keeps its
 * version.
 *
 * @param name the worker node
 * @param to the version of the control plane
 */
public record UpgradeWorker(NodeName name, Version to) implements Operation {

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "node " + name + " gets the installer and the images of " + to,
        "the kubelet configuration on this node is upgraded to " + to);
  }

  @Override
  public String run(OperationContext context) {
    Upgrade upgrade = context.distribution().upgrade();
    context.cluster().releases().loadImages(name, to);
    context.cluster().releases().install(name, upgrade.installer(), to);
    NodeUpgrade.awaitAllowed(context, name);
    upgrade.applyToNode(context.shell(name), context.cluster().kubernetes().client());
    return "node " + name + " has the configuration of " + to;
  }
}
