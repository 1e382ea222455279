package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Changes of a cluster before its rehearsal.
 *
 * @param withoutNodes the nodes that are lost
 * @param withoutZones the zones whose nodes are lost
 * @param replicas the number of pods of a Deployment or StatefulSet, by namespace and name
 * @param surge how many worker nodes are added
 */
public record WhatIf(
    List<String> withoutNodes,
    List<String> withoutZones,
    Map<String, Integer> replicas,
    int surge) {

  private static final Set<String> SCALED = Set.of("Deployment", "StatefulSet");

  /** Copies the lists. */
  public WhatIf {
    withoutNodes = List.copyOf(withoutNodes);
    withoutZones = List.copyOf(withoutZones);
    replicas = Map.copyOf(replicas);
  }

  /**
   * Returns the changed cluster.
   *
   * @throws IllegalArgumentException if the cluster lacks one of the named objects; the message
   *     names all of them
   */
  public ClusterObjects of(ClusterObjects cluster) {
    require(cluster);
    Set<String> lost = new HashSet<>(withoutNodes);
    cluster
        .of("Node")
        .filter(node -> withoutZones.contains(Nodes.zone(node)))
        .forEach(node -> lost.add(node.name()));
    List<ApiObject> objects = new ArrayList<>();
    for (ApiObject object : cluster.objects()) {
      boolean gone =
          object.is("Node")
              ? lost.contains(object.name())
              : object.is("Pod") && lost.contains(object.spec().path("nodeName").asText());
      if (!gone) {
        objects.add(scaled(object));
      }
    }
    ClusterObjects left = new ClusterObjects(objects, cluster.unread());
    requireQuorum(controlPlanes(cluster), controlPlanes(left));
    objects.addAll(added(left));
    return new ClusterObjects(objects, cluster.unread());
  }

  private static long controlPlanes(ClusterObjects cluster) {
    return cluster.of("Node").filter(Nodes::isControlPlane).count();
  }

  /** Managed clusters have no control plane nodes. */
  private static void requireQuorum(long before, long after) {
    if (before > 0 && after * 2 <= before) {
      throw new IllegalArgumentException(
          ("after this loss, %d of %d control plane nodes are left: etcd has no quorum, and the cluster"
                  + " cannot be upgraded. Next: recover it first (docs/recover-etcd.md)")
              .formatted(after, before));
    }
  }

  private void require(ClusterObjects cluster) {
    Set<String> problems = new TreeSet<>();
    Set<String> nodes = cluster.of("Node").map(ApiObject::name).collect(Collectors.toSet());
    Set<String> zones =
        cluster
            .of("Node")
            .map(Nodes::zone)
            .filter(zone -> !zone.isEmpty())
            .collect(Collectors.toSet());
    Set<String> workloads =
        cluster.objects().stream()
            .filter(object -> SCALED.contains(object.kind()))
            .map(ApiObject::path)
            .collect(Collectors.toSet());
    missing("node", withoutNodes, nodes, problems);
    missing("zone", withoutZones, zones, problems);
    missing("Deployment or StatefulSet", replicas.keySet(), workloads, problems);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", problems));
    }
  }

  private static void missing(
      String kind, Iterable<String> wanted, Set<String> present, Set<String> problems) {
    for (String each : wanted) {
      if (!present.contains(each)) {
        problems.add(
            "the cluster has no %s %s; it has %s"
                .formatted(kind, each, present.isEmpty() ? "none" : new TreeSet<>(present)));
      }
    }
  }

  private ApiObject scaled(ApiObject object) {
    Integer wanted = replicas.get(object.path());
    if (wanted == null || !SCALED.contains(object.kind())) {
      return object;
    }
    ApiObject copy = object.copy();
    ((ObjectNode) copy.spec()).put("replicas", wanted);
    return copy;
  }

  /** New worker nodes are like the present ones, one zone after the other. */
  private List<ApiObject> added(ClusterObjects cluster) {
    List<List<ApiObject>> zones =
        List.copyOf(
            Nodes.inOrder(cluster).stream()
                .filter(node -> !Nodes.isControlPlane(node))
                .collect(Collectors.groupingBy(Nodes::zone))
                .values());
    List<ApiObject> added = new ArrayList<>();
    for (int number = 1; number <= surge && !zones.isEmpty(); number++) {
      ApiObject node = zones.get(number % zones.size()).get(0).copy();
      ObjectNode metadata = (ObjectNode) node.metadata();
      String name = "surge-" + number;
      metadata.put("name", name).remove("uid");
      if (metadata.path("labels") instanceof ObjectNode labels) {
        labels.put("kubernetes.io/hostname", name);
      }
      added.add(node);
    }
    return added;
  }

  /** True if the cluster stays as it is. */
  public boolean isEmpty() {
    return equals(new WhatIf(List.of(), List.of(), Map.of(), 0));
  }
}
