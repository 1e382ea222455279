package dev.firedrill.rehearse;

import dev.firedrill.model.NodeGroupUpdate;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.review.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings of an EKS upgrade that the Kubernetes API does not show.
 *
 * @param groups by node group: maxUnavailable as a number or a percentage, then optionally {@code
 *     ,minimal}
 * @param force true if EKS deletes pods that it cannot evict
 */
public record EksUpdates(Map<String, String> groups, boolean force) {
  static final EksUpdates DEFAULT = new EksUpdates(Map.of(), false);

  static boolean isEks(ClusterObjects cluster) {
    return cluster
        .of("Node")
        .anyMatch(
            node ->
                !group(node).isEmpty()
                    || isFargate(node)
                    || node.status().at("/nodeInfo/kubeletVersion").asText().contains("-eks-"));
  }

  static String group(ApiObject node) {
    return node.label(NodeGroupUpdate.GROUP_LABEL);
  }

  static boolean isFargate(ApiObject node) {
    return node.label(NodeGroupUpdate.COMPUTE_LABEL).equals("fargate");
  }

  List<String> problems(ClusterObjects cluster) {
    if (!isEks(cluster) && !equals(DEFAULT)) {
      return List.of(
          "--node-group, --force: this cluster has no nodes of EKS; leave out these options");
    }
    List<String> known =
        cluster
            .of("Node")
            .map(EksUpdates::group)
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    List<String> problems = new ArrayList<>();
    groups.forEach(
        (name, value) -> {
          if (!known.contains(name)) {
            problems.add(
                "--node-group: the cluster has no node group %s; it has %s".formatted(name, known));
          }
          if (!value.matches("([1-9]\\d?|100)%?(,(default|minimal))?")) {
            problems.add(
                "--node-group %s: expected a value such as 2, 33%% or 1,minimal; found %s"
                    .formatted(name, value));
          }
        });
    return problems;
  }

  NodeGroupUpdate of(String group, int nodes) {
    String value = groups.getOrDefault(group, "1");
    int number = Integer.parseInt(value.replaceAll("\\D", ""));
    return new NodeGroupUpdate(
        Math.min(nodes, value.contains("%") ? (nodes * number + 99) / 100 : number),
        value.endsWith("minimal"));
  }
}
