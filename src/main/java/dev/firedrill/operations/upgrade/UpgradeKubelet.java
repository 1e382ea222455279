package dev.firedrill.operations.upgrade;

import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.release.Releases;
import java.util.List;
import java.util.Optional;

/**
 * Installs the kubelet and kubectl of a version, and restarts the kubelet. Drain the node first:
 * the kubelet of a new minor version may restart the pods. This includes the etcd member of a
 * control plane node, so the other members must be healthy.
 *
 * @param name the node
 * @param to the version; not newer than any API server that the kubelet can reach
 */
public record UpgradeKubelet(NodeName name, Version to) implements Operation {

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of("node " + name + " gets the kubelet and kubectl of " + to);
  }

  @Override
  public String run(OperationContext context) {
    Upgrade upgrade = context.distribution().upgrade();
    requireKnownFlags(upgrade.kubeletFlags(context.shell(name)));
    for (Component program : upgrade.nodePrograms()) {
      context.cluster().releases().install(name, program, to);
    }
    NodeUpgrade.awaitQuorumSpared(context, name);
    upgrade.restartAgent(context.shell(name));
    return "the kubelet on node " + name + " was restarted at " + to;
  }

  /** kubeadm removes such flags, but only kubeadm of the minor version in which they end. */
  private void requireKnownFlags(List<ComponentSettings> written) {
    for (ComponentSettings flags : written) {
      List<String> refused = Releases.known().refused(flags, to);
      if (!refused.isEmpty()) {
        throw new OperationFailed(
            "upgrading the kubelet on node " + name,
            "flags with which version %s starts".formatted(to),
            "%s, but it is in %s".formatted(String.join(", ", refused), flags.place()),
            "delete the flag from this file; or run upgrade-worker in each minor version, because"
                + " the installer removes a flag only in the one that drops it. Nothing was changed");
      }
    }
  }
}
