package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.BLOCKER;
import static dev.firedrill.review.Finding.Severity.NOTE;
import static dev.firedrill.review.Finding.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Compares the requests of pods with what the worker nodes offer, now and after a loss. It adds up,
 * and does not place pods.
 */
public final class CapacityPlan {
  private static final List<String> RESOURCES = List.of("cpu", "memory", "pods");
  private static final String ZONE = "topology.kubernetes.io/zone";
  private static final String TOPIC = "capacity";

  /** The highest use at peak that leaves room for surprises, in percent. */
  private static final int TARGET = 70;

  private final ObjectSet objects;
  private final List<ApiObject> workers;
  private final List<ApiObject> pods;

  /** Calculates nothing yet. */
  public CapacityPlan(ObjectSet objects) {
    this.objects = objects;
    this.workers =
        objects
            .of("Node")
            .filter(
                node ->
                    !node.spec().path("unschedulable").asBoolean()
                        && node.spec()
                            .path("taints")
                            .valueStream()
                            .noneMatch(
                                taint ->
                                    taint
                                        .path("key")
                                        .asText()
                                        .matches(".*/(control-plane|not-ready|unreachable)")))
            .toList();
    Set<String> names = workers.stream().map(ApiObject::name).collect(Collectors.toSet());
    this.pods =
        objects
            .of("Pod")
            .filter(
                pod ->
                    !pod.status().path("phase").asText().matches("Succeeded|Failed")
                        && (node(pod).isEmpty() || names.contains(node(pod))))
            .toList();
  }

  /** Adds the table, and each case with too little room. */
  public void addTo(Review review) {
    Review.Sheet table = review.table("Capacity", "Case", "CPU", "Memory", "Pods");
    if (workers.isEmpty()) {
      review.add(BLOCKER, "the worker nodes", "none accepts pods", TOPIC, "add or uncordon one");
      return;
    }
    row(table, "now", resource -> use(resource, node -> false, false), 100, BLOCKER, review);
    row(table, "at peak", resource -> use(resource, node -> false, true), TARGET, WARNING, review);
    if (workers.size() == 1) {
      review.add(WARNING, "the worker nodes", "there is only one", TOPIC, "add a second one");
    } else {
      row(
          table,
          "at peak, without the largest node",
          resource ->
              use(
                  resource,
                  Collections.max(
                          workers, Comparator.comparingDouble(node -> offered(node, resource)))
                      ::equals,
                  true),
          100,
          WARNING,
          review);
    }
    Set<String> zones =
        workers.stream()
            .map(node -> node.label(ZONE))
            .filter(zone -> !zone.isEmpty())
            .collect(Collectors.toCollection(TreeSet::new));
    zones.stream()
        .filter(any -> zones.size() > 1)
        .forEach(
            zone ->
                row(
                    table,
                    "at peak, without zone " + zone,
                    resource -> use(resource, node -> node.label(ZONE).equals(zone), true),
                    100,
                    WARNING,
                    review));
    List<String> unknown =
        objects.workloads().stream()
            .filter(
                each ->
                    !each.namespace().startsWith("kube-")
                        && (requested(each.pod(), "cpu") == 0
                            || requested(each.pod(), "memory") == 0))
            .map(PodOwner::title)
            .toList();
    if (!unknown.isEmpty()) {
      review.add(
          NOTE,
          ObjectSet.some(unknown),
          "no request for CPU or memory, so the plan counts too little",
          TOPIC,
          "set resources.requests");
    }
  }

  private static void row(
      Review.Sheet table,
      String name,
      Function<String, Long> use,
      int most,
      Finding.Severity severity,
      Review review) {
    List<Long> percent = RESOURCES.stream().map(use).toList();
    table.row(name, percent.get(0) + " %", percent.get(1) + " %", percent.get(2) + " %");
    long highest = Collections.max(percent);
    if (highest > most) {
      review.add(
          severity,
          "the worker nodes",
          "%s: the requests are %d %% of the allocatable %s"
              .formatted(name, highest, RESOURCES.get(percent.indexOf(highest))),
          TOPIC,
          "add nodes or lower the requests, to at most %d %%".formatted(most));
    }
  }

  /** In percent. The pods of DaemonSets end with their node. */
  private long use(String resource, Predicate<ApiObject> lost, boolean peak) {
    Set<String> gone =
        workers.stream().filter(lost).map(ApiObject::name).collect(Collectors.toSet());
    double requested =
        pods.stream()
            .filter(
                pod ->
                    !gone.contains(node(pod))
                        || pod.controller()
                            .filter(owner -> owner.path("kind").asText().matches("DaemonSet|Node"))
                            .isEmpty())
            .mapToDouble(pod -> requested(pod.spec(), resource))
            .sum();
    return (long)
        Math.ceil(
            100
                    * (requested + (peak ? growth(resource) : 0))
                    / workers.stream()
                        .filter(lost.negate())
                        .mapToDouble(node -> offered(node, resource))
                        .sum()
                - 1e-9);
  }

  /** At peak, every autoscaler is at its maximum. */
  private double growth(String resource) {
    return objects
        .of("HorizontalPodAutoscaler")
        .mapToDouble(
            scaler ->
                objects
                    .find(
                        scaler.spec().at("/scaleTargetRef/kind").asText(),
                        scaler.namespace(),
                        scaler.spec().at("/scaleTargetRef/name").asText())
                    .map(
                        target ->
                            Math.max(
                                    0,
                                    scaler.spec().path("maxReplicas").asInt()
                                        - target.spec().path("replicas").asInt(1))
                                * requested(new PodOwner(target).pod(), resource))
                    .orElse(0.0))
        .sum();
  }

  /** "Sidecar Containers" in the Kubernetes documentation has the rule for init containers. */
  private static double requested(JsonNode pod, String resource) {
    if (resource.equals("pods")) {
      return 1;
    }
    double sidecars = 0;
    double start = 0;
    for (JsonNode container : pod.path("initContainers")) {
      start = Math.max(start, sidecars + request(container, resource));
      sidecars += container.has("restartPolicy") ? request(container, resource) : 0;
    }
    return Math.max(
        start,
        sidecars
            + pod.path("containers")
                .valueStream()
                .mapToDouble(each -> request(each, resource))
                .sum());
  }

  private static double request(JsonNode container, String resource) {
    return amount(
        container
            .at("/resources/requests/" + resource)
            .asText(container.at("/resources/limits/" + resource).asText("0")));
  }

  private static double offered(ApiObject node, String resource) {
    return amount(node.status().at("/allocatable/" + resource).asText("0"));
  }

  private static double amount(String text) {
    return new Quantity(text).getNumericalAmount().doubleValue();
  }

  private static String node(ApiObject pod) {
    return pod.spec().path("nodeName").asText();
  }
}
