package dev.firedrill.run.cluster;

import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of an operator that an upgrade reverts, one sentence each. */
final class RevertedSettings {

  private RevertedSettings() {}

  static List<String> of(Cluster cluster, Upgrade upgrade) {
    KubernetesClient client = cluster.kubernetes().client();
    List<String> lost = new ArrayList<>();
    for (NodeName node : cluster.topology().controlPlanes()) {
      NodeShell shell = cluster.shell(node);
      upgrade.replacedFlags(shell, client).stream()
          .filter(flag -> flag.before().isPresent())
          .forEach(flag -> lost.add("on %s, the upgrade %s".formatted(node, flag)));
      upgrade
          .replacedFields(shell, client)
          .forEach(
              field ->
                  lost.add("in %s on %s, %s".formatted(field.object(), node, field.observed())));
    }
    Optional<Version> configured = upgrade.ofJoiningNodes(client);
    for (NodeName node : cluster.topology().nodes()) {
      // After an interrupted upgrade, the shared configuration has the defaults of a newer version.
      boolean comparable =
          NodeObjects.find(client, node)
              .map(found -> Version.parse(found.getStatus().getNodeInfo().getKubeletVersion()))
              .flatMap(kubelet -> configured.map(kubelet::minorsAhead))
              .equals(Optional.of(0));
      if (comparable) {
        upgrade
            .replacedKubeletSettings(cluster.shell(node), client)
            .forEach(
                setting ->
                    lost.add(
                        "in the kubelet on %s, the upgrade reverts %s".formatted(node, setting)));
      }
    }
    upgrade
        .revertedObjects(client)
        .forEach(each -> lost.add(each.object() + ": " + each.observed()));
    return lost;
  }
}
