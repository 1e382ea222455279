package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.review.ApiObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The workloads to which the pods of a cluster belong. */
public final class Owners {

  private final ClusterObjects cluster;
  private final Map<String, ApiObject> replicaSets = new HashMap<>();

  public Owners(ClusterObjects cluster) {
    this.cluster = cluster;
    cluster.of("ReplicaSet").forEach(set -> replicaSets.put(set.path(), set));
  }

  /** Kind, namespace and name of the workload, for example {@code Deployment shop/web}. */
  public Optional<String> workload(ApiObject pod) {
    return pod.controller()
        .flatMap(owner -> controllerOf(pod.namespace(), owner))
        .map(
            owner ->
                "%s %s/%s"
                    .formatted(
                        owner.path("kind").asText(), pod.namespace(), owner.path("name").asText()));
  }

  private Optional<JsonNode> controllerOf(String namespace, JsonNode owner) {
    if (!owner.path("kind").asText().equals("ReplicaSet")) {
      return Optional.of(owner);
    }
    ApiObject set = replicaSets.get(namespace + "/" + owner.path("name").asText());
    return set == null ? Optional.of(owner) : set.controller().or(() -> Optional.of(owner));
  }

  /** The workloads whose pods were started, and of which none is ready. */
  public List<String> neverReady() {
    List<String> owners = neverReady(cluster);
    return cluster
        .of("Pod")
        .filter(
            pod ->
                pod.controller()
                    .filter(
                        owner ->
                            owners.contains(pod.namespace() + "/" + owner.path("name").asText()))
                    .isPresent())
        .flatMap(pod -> workload(pod).stream())
        .distinct()
        .toList();
  }

  /** The owners of started pods, none of which is ready. */
  public static List<String> neverReady(ClusterObjects cluster) {
    var byOwner =
        cluster
            .of("Pod")
            .filter(Derived::isOriginal)
            .filter(pod -> pod.controller().isPresent())
            .filter(pod -> !pod.spec().path("nodeName").asText().isEmpty())
            .collect(
                Collectors.groupingBy(
                    pod ->
                        pod.namespace()
                            + "/"
                            + pod.controller().orElseThrow().path("name").asText()));
    return byOwner.entrySet().stream()
        .filter(entry -> entry.getValue().stream().noneMatch(Owners::isReady))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** A pod without a status comes from a manifest; it counts as ready. */
  private static boolean isReady(ApiObject pod) {
    if (!pod.json().has("status")) {
      return true;
    }
    for (JsonNode condition : pod.status().path("conditions")) {
      if (condition.path("type").asText().equals("Ready")) {
        return condition.path("status").asText().equals("True");
      }
    }
    return false;
  }
}
