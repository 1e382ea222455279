package dev.firedrill.operations.upgrade;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades a control plane node after the first one ({@code kubeadm upgrade node}). The kubelet
 * keeps its version.
 *
 * @param name the control plane node
 * @param to the version of the first control plane node
 */
public record UpgradeControlPlane(NodeName name, Version to) implements Operation {

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "node " + name + " gets the installer and the images of " + to,
        "the control plane components on node " + name + " restart at " + to,
        "the installer can renew the certificates on this node");
  }

  @Override
  public String run(OperationContext context) {
    NodeUpgrade.prepare(context, name, to);
    NodeUpgrade.awaitAllowed(context, name);
    context
        .distribution()
        .upgrade()
        .applyToControlPlane(context.shell(name), context.cluster().kubernetes().client());
    NodeUpgrade.awaitHealthy(context, name, to);
    return "the control plane on node " + name + " runs " + to;
  }
}
