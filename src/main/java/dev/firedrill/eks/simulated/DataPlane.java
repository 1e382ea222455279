package dev.firedrill.eks.simulated;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.model.NodeGroupUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The nodes of the simulated cluster, and the pods of its Fargate nodes, as Kubernetes shows them.
 */
final class DataPlane {
  private static final Duration LAUNCH = Duration.ofMinutes(2);

  /** The evictions, and the 60 s that EKS waits before it ends the instance. */
  private static final Duration DRAIN = Duration.ofSeconds(90);

  private final Timers timers;
  private final Hazards hazards;
  private final List<Instance> nodes = new ArrayList<>();
  private int launched;

  /** The owner is a node group, a Fargate profile, or empty. Only Fargate has a namespace. */
  private record Instance(
      String name, String owner, String namespace, String version, Instant ready) {
    boolean isFargate() {
      return !namespace.isEmpty();
    }
  }

  DataPlane(Timers timers, Hazards hazards) {
    this.timers = timers;
    this.hazards = hazards;
  }

  void launch(int count, String owner, String namespace, String version) {
    for (int i = 0; i < count; i++) {
      launched++;
      String name =
          "%sip-10-0-%d-%d"
              .formatted(namespace.isEmpty() ? "" : "fargate-", launched / 250, launched % 250);
      nodes.add(new Instance(name, owner, namespace, version, timers.now().plus(LAUNCH)));
    }
  }

  private List<Instance> of(String group) {
    return nodes.stream().filter(node -> !node.isFargate() && node.owner().equals(group)).toList();
  }

  /**
   * Replaces the nodes of a group. The callback receives the node that cannot be drained, if any.
   */
  void replace(JsonNode group, String version, boolean force, Consumer<Optional<String>> end) {
    String name = group.path("nodegroupName").asText();
    NodeGroupUpdate config =
        new NodeGroupUpdate(
            group.at("/updateConfig/maxUnavailable").asInt(1),
            group.at("/updateConfig/updateStrategy").asText().equals("MINIMAL"));
    List<Instance> old = of(name);
    int surge = config.surge(group.path("subnets").size());
    launch(surge, name, "", version);
    Duration at = surge == 0 ? Duration.ZERO : LAUNCH;
    boolean blocked = name.equals(hazards.blockingBudget()) && !old.isEmpty();
    at = blocked ? at.plus(NodeGroupUpdate.EVICTION_LIMIT) : at;
    boolean fails = blocked && !force;
    for (int i = 0; i < old.size() && !fails; i += config.maxUnavailable()) {
      List<Instance> batch = old.subList(i, Math.min(old.size(), i + config.maxUnavailable()));
      timers.after(
          at.plus(DRAIN),
          () -> {
            nodes.removeAll(batch);
            launch(batch.size(), name, "", version);
          });
      at = at.plus(DRAIN).plus(LAUNCH);
    }
    timers.after(
        at,
        () -> {
          of(name).stream().skip(old.size()).forEach(nodes::remove);
          end.accept(fails ? Optional.of(old.get(0).name()) : Optional.empty());
        });
  }

  Object evict(String pod, String version) {
    Instance node =
        nodes.stream()
            .filter(each -> each.isFargate() && podName(each).equals(pod))
            .findFirst()
            .orElseThrow(() -> ServiceError.notFound("pod " + pod));
    if (node.owner().equals(hazards.blockingBudget())) {
      throw new ServiceError(429, "TooManyRequests", "the budget permits no eviction");
    }
    nodes.remove(node);
    launch(1, node.owner(), node.namespace(), version);
    return Map.of("apiVersion", "policy/v1", "kind", "Eviction");
  }

  List<?> nodes() {
    return nodes.stream().map(this::node).toList();
  }

  private Object node(Instance node) {
    Map<String, String> group =
        node.owner().isEmpty() ? Map.of() : Map.of(NodeGroupUpdate.GROUP_LABEL, node.owner());
    Object labels = node.isFargate() ? Map.of(NodeGroupUpdate.COMPUTE_LABEL, "fargate") : group;
    Object info = Map.of("kubeletVersion", "v" + node.version() + ".0-eks-0000000");
    return Map.of(
        "metadata",
        Map.of("name", node.name(), "labels", labels),
        "status",
        Map.of("conditions", conditions(node), "nodeInfo", info));
  }

  List<?> pods(String namespace, String selector) {
    return nodes.stream()
        .filter(Instance::isFargate)
        .filter(node -> namespace.isEmpty() || node.namespace().equals(namespace))
        .filter(node -> selector.isEmpty() || selector.equals("spec.nodeName=" + node.name()))
        .map(this::pod)
        .toList();
  }

  private Object pod(Instance node) {
    Object owner = Map.of("kind", "ReplicaSet", "uid", node.owner(), "controller", true);
    Object metadata =
        Map.of(
            "name",
            podName(node),
            "namespace",
            node.namespace(),
            "ownerReferences",
            List.of(owner));
    return Map.of("metadata", metadata, "status", Map.of("conditions", conditions(node)));
  }

  List<?> budgets() {
    Object status =
        Map.of("expectedPods", 2, "disruptionsAllowed", hazards.blockingBudget().isEmpty() ? 1 : 0);
    return List.of(
        Map.of("metadata", Map.of("namespace", "shop", "name", "frontend"), "status", status));
  }

  private static String podName(Instance node) {
    return "pod-of-" + node.name();
  }

  private Object conditions(Instance node) {
    return List.of(
        Map.of("type", "Ready", "status", node.ready().isAfter(timers.now()) ? "False" : "True"));
  }
}
