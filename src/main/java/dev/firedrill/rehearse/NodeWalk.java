package dev.firedrill.rehearse;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Attempt;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.PodRemoval;
import dev.firedrill.operations.node.Uncordon;
import dev.firedrill.rehearse.objects.HomeReadiness;
import dev.firedrill.rehearse.objects.Nodes;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/** Drains, upgrades and uncordons one node after the other. */
final class NodeWalk {

  /** How long evicted pods have to get ready on other nodes. */
  static final Duration MOVED_LIMIT = Duration.ofSeconds(5);

  static final Duration RETURNED_LIMIT = Duration.ofSeconds(15);

  /** Pods without an obstacle get more time: they start one by one, or this computer is busy. */
  private static final Duration STARTING_LIMIT = Duration.ofMinutes(1);

  private final OperationContext context;
  private final ReadinessWatch readiness;
  private final HomeReadiness home;
  private final Findings findings;
  private final Consumer<String> progress;
  private final Set<String> neverStarting = new HashSet<>();

  NodeWalk(
      OperationContext context,
      ReadinessWatch readiness,
      HomeReadiness home,
      Findings findings,
      Consumer<String> progress) {
    this.context = context;
    this.readiness = readiness;
    this.home = home;
    this.findings = findings;
    this.progress = progress;
  }

  /** Returns the nodes in the same order, with the result of each. */
  List<DrainedNode> walk(List<ApiObject> nodes, Version to) {
    List<DrainedNode> drained = new ArrayList<>();
    for (ApiObject node : nodes) {
      DrainedNode result =
          upgrade(
                  List.of(node),
                  name -> {
                    setKubeletVersion(name, to);
                    new Uncordon(name).run(context);
                  },
                  findings::add)
              .get(0);
      drained.add(result);
      progress.accept(
          "node %d of %d: %s %s"
              .formatted(
                  drained.size(),
                  nodes.size(),
                  node.name(),
                  result.drained() ? "drained" : "NOT DRAINED, its pods were deleted instead"));
    }
    return drained;
  }

  /**
   * Drains these nodes together.
   *
   * @param renew upgrades or replaces a drained node
   * @param blocked receives the reasons why a drain does not end
   */
  List<DrainedNode> upgrade(
      List<ApiObject> batch, Consumer<NodeName> renew, Consumer<Finding> blocked) {
    List<NodeName> nodes = batch.stream().map(each -> new NodeName(each.name())).toList();
    Map<String, Integer> before = readiness.interruptions();
    List<Pod> pods =
        nodes.stream().flatMap(node -> PodRemoval.podsToMove(client(), node).stream()).toList();
    Instant start = context.now();
    if (nodes.size() > 1) {
      nodes.forEach(node -> NodeObjects.cordon(client(), node, true));
      pods.forEach(this::evict);
    }
    List<DrainedNode> drained = new ArrayList<>();
    PatientDrain drain = new PatientDrain(context);
    for (ApiObject object : batch) {
      NodeName node = new NodeName(object.name());
      Attempt attempt = drain.drain(node);
      if (attempt instanceof Attempt.Failed failed) {
        blocked(node, failed, blocked);
        // The rest of the rehearsal shows what follows once this is changed.
        PodRemoval.podsToMove(client(), node).forEach(pod -> findings.forced(workload(pod)));
        drain.force(node);
      }
      Duration took = Duration.between(start, context.now()).plus(longerAtHome(before));
      drained.add(
          new DrainedNode(
              node.value(),
              Nodes.isControlPlane(object),
              attempt instanceof Attempt.Done,
              took.toSeconds()));
    }
    awaitNoticed(pods, before);
    below(MOVED_LIMIT).forEach(workload -> report(workload, nodes.get(0), false));
    nodes.forEach(renew);
    below(RETURNED_LIMIT).forEach(workload -> report(workload, nodes.get(0), true));
    return drained;
  }

  private void evict(Pod pod) {
    try {
      client().pods().resource(pod).evict();
    } catch (KubernetesClientException refused) {
      // The drain tries again, and reports the reason.
    }
  }

  /**
   * The status of a workload can still count a pod that is gone, and so hide a missing replacement.
   */
  void awaitNoticed(List<Pod> evicted, Map<String, Integer> before) {
    List<String> waiting =
        new ArrayList<>(
            evicted.stream()
                .filter(Readiness::isPodReady)
                .map(NodeWalk::workload)
                .filter(before::containsKey)
                .toList());
    try {
      context.await(
          new Condition<>(
              "counted",
              "the evictions",
              () -> {
                Map<String, Integer> now = readiness.interruptions();
                waiting.removeAll(readiness.below());
                waiting.removeIf(name -> !Objects.equals(now.get(name), before.get(name)));
                return Poll.when(waiting.isEmpty(), () -> "not in " + waiting);
              }),
          MOVED_LIMIT);
    } catch (WaitTimeout unchanged) {
      // A replacement was ready before the controller wrote the status.
    }
  }

  static String workload(Pod pod) {
    String namespace = pod.getMetadata().getNamespace();
    return DrainOptions.controller(pod)
        .map(
            owner ->
                owner.getKind().equals("ReplicaSet")
                    ? "Deployment %s/%s"
                        .formatted(namespace, owner.getName().replaceFirst("-[^-]+$", ""))
                    : "%s %s/%s".formatted(owner.getKind(), namespace, owner.getName()))
        .orElse("");
  }

  private void blocked(NodeName node, Attempt.Failed failed, Consumer<Finding> blocked) {
    List<Finding> budgets = new BlockedDrain(client()).findings(node);
    budgets.forEach(blocked);
    if (budgets.isEmpty()) {
      blocked.accept(
          new Finding(
              Severity.BLOCKER,
              "Node " + node,
              failed.why(),
              "drain of " + node,
              "find out why its pods do not end"));
    }
  }

  /** A budget lets the next pod go only when the one before is ready on another node. */
  private Duration longerAtHome(Map<String, Integer> before) {
    Duration longest = Duration.ZERO;
    for (Map.Entry<String, Integer> workload : readiness.interruptions().entrySet()) {
      int more = workload.getValue() - before.getOrDefault(workload.getKey(), 0);
      Duration longer = home.longerThanInTheCopy(workload.getKey()).multipliedBy(more);
      longest = longer.compareTo(longest) > 0 ? longer : longest;
    }
    return longest;
  }

  private void report(String workload, NodeName node, boolean after) {
    int ready = readiness.ready(workload);
    String reason = new MissingPods(client()).reason(workload);
    findings.add(
        new Finding(
            ready == 0 || after ? Severity.BLOCKER : Severity.WARNING,
            workload,
            "%d of %d pods are ready %s: %s"
                .formatted(
                    ready,
                    readiness.before(workload),
                    after ? "after the upgrade of the node" : "while the node is away",
                    reason),
            "upgrade of " + node,
            Cures.of(reason, "find out why its pods do not start on another node")));
  }

  /** The workloads that have fewer ready pods than before, also after this time. */
  List<String> below(Duration limit) {
    try {
      context.await(
          new Condition<>(
              "as many ready pods as before",
              "all workloads",
              () -> Poll.when(readiness.below().isEmpty(), () -> "fewer in " + readiness.below())),
          limit);
      return List.of();
    } catch (WaitTimeout stillMissing) {
      awaitStarting();
      return readiness.below();
    }
  }

  private void awaitStarting() {
    try {
      context.await(
          new Condition<>(
              "started",
              "the pods without an obstacle",
              () -> {
                List<String> starting = starting();
                return Poll.when(starting.isEmpty(), () -> "not in " + starting);
              }),
          STARTING_LIMIT);
    } catch (WaitTimeout stuck) {
      neverStarting.addAll(starting());
    }
  }

  private List<String> starting() {
    MissingPods missing = new MissingPods(client());
    return readiness.below().stream()
        .filter(workload -> !neverStarting.contains(workload))
        .filter(workload -> missing.obstacle(workload).isEmpty())
        .toList();
  }

  /** What a kubelet of the new version writes. */
  private void setKubeletVersion(NodeName name, Version to) {
    client()
        .nodes()
        .withName(name.value())
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\": {\"nodeInfo\": {\"kubeletVersion\": \"%s\"}}}".formatted(to));
  }

  private KubernetesClient client() {
    return context.cluster().kubernetes().client();
  }
}
