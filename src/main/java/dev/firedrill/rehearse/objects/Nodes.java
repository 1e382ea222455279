package dev.firedrill.rehearse.objects;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.review.ApiObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes of a cluster. */
public final class Nodes {

  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
  private static final String ZONE = "topology.kubernetes.io/zone";

  private Nodes() {}

  public static boolean isControlPlane(ApiObject node) {
    return node.metadata().path("labels").has(CONTROL_PLANE);
  }

  /** The zone of a node, or empty if it has none. */
  public static String zone(ApiObject node) {
    return node.label(ZONE);
  }

  /** In the order of an upgrade: control plane nodes first, then one zone after the other. */
  public static List<ApiObject> inOrder(ClusterObjects cluster) {
    return cluster
        .of("Node")
        .sorted(
            Comparator.comparing((ApiObject node) -> !isControlPlane(node))
                .thenComparing(Nodes::zone)
                .thenComparing(ApiObject::name))
        .toList();
  }

  /** The worker nodes of each zone. */
  public static Collection<List<NodeName>> workersByZone(ClusterObjects cluster) {
    return inOrder(cluster).stream()
        .filter(node -> !isControlPlane(node))
        .collect(
            Collectors.groupingBy(
                Nodes::zone,
                TreeMap::new,
                Collectors.mapping(node -> new NodeName(node.name()), Collectors.toList())))
        .values();
  }

  /** The machines of the cluster, without addresses. */
  public static Topology topology(ClusterObjects cluster) {
    List<Machine> machines =
        inOrder(cluster).stream()
            .map(
                node ->
                    new Machine(
                        new NodeName(node.name()),
                        isControlPlane(node) ? NodeRole.CONTROL_PLANE : NodeRole.WORKER,
                        ""))
            .toList();
    return new Topology("copy", "", "", "", "", "", "", machines);
  }
}
