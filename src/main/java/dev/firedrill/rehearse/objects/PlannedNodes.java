package dev.firedrill.rehearse.objects;

import dev.firedrill.model.Version;
import dev.firedrill.review.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Nodes for manifests that are in no cluster yet: one control plane node, and workers. */
public final class PlannedNodes {

  private static final int ZONES = 3;

  private static final String NODE =
      """
      {"apiVersion": "v1", "kind": "Node",
       "metadata": {"name": "%1$s", "labels": {%2$s
         "kubernetes.io/hostname": "%1$s", "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
         "topology.kubernetes.io/zone": "%3$s"}},
       "spec": {%4$s},
       "status": {
         "capacity": {"cpu": "8", "memory": "32Gi", "pods": "110", "ephemeral-storage": "100Gi"},
         "allocatable": {"cpu": "8", "memory": "32Gi", "pods": "110", "ephemeral-storage": "100Gi"},
         "nodeInfo": {"kubeletVersion": "%5$s", "operatingSystem": "linux", "architecture": "amd64"},
         "conditions": [{"type": "Ready", "status": "True"}]}}
      """;

  private static final String ROLE = "\"node-role.kubernetes.io/control-plane\": \"\",";
  private static final String TAINT =
      "\"taints\": [{\"key\": \"node-role.kubernetes.io/control-plane\", \"effect\": \"NoSchedule\"}]";

  private PlannedNodes() {}

  /** Adds nodes with 8 processors and 32 GiB of memory each, in three zones. */
  public static ClusterObjects addTo(ClusterObjects manifests, int workers, Version version) {
    List<ApiObject> objects = new ArrayList<>(manifests.objects());
    objects.add(node("cp-1", ROLE, "a", TAINT, version));
    IntStream.rangeClosed(1, workers)
        .mapToObj(
            number ->
                node(
                    "worker-" + number,
                    "",
                    String.valueOf((char) ('a' + (number - 1) % ZONES)),
                    "",
                    version))
        .forEach(objects::add);
    return new ClusterObjects(objects, manifests.unread());
  }

  private static ApiObject node(
      String name, String role, String zone, String taint, Version version) {
    return ApiObject.parse(NODE.formatted(name, role, zone, taint, version));
  }
}
