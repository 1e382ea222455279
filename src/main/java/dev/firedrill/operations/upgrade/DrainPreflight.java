package dev.firedrill.operations.upgrade;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.cluster.SystemPods;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.FailingPods;
import dev.firedrill.operations.node.PodRemoval;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Checks that drains can finish without a loss: the API server permits the evictions, the drain
 * options permit what is lost, and other nodes have capacity.
 */
final class DrainPreflight {

  private static final List<String> RESOURCES = List.of("cpu", "memory");

  private final OperationContext context;
  private final Checks checks;
  private final DrainOptions options;
  private final KubernetesClient client;

  DrainPreflight(OperationContext context, Checks checks, DrainOptions options) {
    this.context = context;
    this.checks = checks;
    this.options = options;
    this.client = context.cluster().kubernetes().client();
  }

  void check() {
    List<Node> nodes = client.nodes().list().getItems();
    Map<String, List<Pod>> pods =
        client.pods().inAnyNamespace().list().getItems().stream()
            .filter(pod -> pod.getSpec().getNodeName() != null && !PodRemoval.isFinished(pod))
            .collect(Collectors.groupingBy(pod -> pod.getSpec().getNodeName()));
    List<NodeName> drained = context.cluster().topology().nodes();
    List<Pod> all = drained.stream().flatMap(node -> moved(pods, node).stream()).toList();
    losses(all);
    unready(pods.values().stream().flatMap(List::stream).toList());
    new EvictionPreflight(context, checks).check(all);
    // The dry runs have waited until new budgets are counted.
    PinnedPods pinned = new PinnedPods(client, checks, nodes);
    drained.forEach(node -> pinned.check(node.value(), moved(pods, node)));
    for (NodeName node : context.cluster().topology().workers()) {
      for (String resource : RESOURCES) {
        room(node, resource, nodes, pods);
      }
    }
  }

  private static List<Pod> moved(Map<String, List<Pod>> pods, NodeName node) {
    return pods.getOrDefault(node.value(), List.of()).stream()
        .filter(PodRemoval::mustMove)
        .toList();
  }

  /** A drain refuses these pods too, but only when the upgrade has reached their node. */
  private void losses(List<Pod> pods) {
    loss(
        "controller",
        options.unmanaged(pods),
        "one that creates the pod again, or permission with force (--force-drain)",
        "none");
    loss(
        "emptyDir volumes",
        options.withEmptyDir(pods),
        "none, or permission with delete-emptydir-data (--delete-emptydir-data)",
        "data that a drain deletes");
  }

  private void loss(String check, List<String> lost, String expected, String observed) {
    lost.forEach(pod -> checks.check(check, "pod " + pod, false, expected, observed));
    if (lost.isEmpty()) {
      checks.check(check, "all pods that a drain evicts", true, expected, "no loss");
    }
  }

  /** The evicted pods of a node must fit on the other nodes. */
  private void room(
      NodeName drained, String resource, List<Node> nodes, Map<String, List<Pod>> pods) {
    BigDecimal needed = requested(moved(pods, drained), resource);
    BigDecimal free = BigDecimal.ZERO;
    for (Node node : nodes) {
      String name = node.getMetadata().getName();
      if (!name.equals(drained.value())
          && !NodeObjects.isCordoned(node)
          && NodeSelection.repelling(node).isEmpty()) {
        free = free.add(amount(node.getStatus().getAllocatable(), resource));
        free = free.subtract(requested(pods.getOrDefault(name, List.of()), resource));
      }
    }
    boolean onlyWorker = context.cluster().topology().workers().size() == 1;
    checks.check(
        "room for drained pods",
        resource + " of the pods on node " + drained,
        onlyWorker || free.compareTo(needed) >= 0,
        needed.toPlainString() + " free on other nodes",
        onlyWorker
            ? "the only worker node: only pods that tolerate the control plane taint can move"
            : free.toPlainString() + " free");
  }

  private static BigDecimal requested(List<Pod> pods, String resource) {
    List<BigDecimal> amounts = new ArrayList<>();
    for (Pod pod : pods) {
      for (Container container : pod.getSpec().getContainers()) {
        if (container.getResources() != null && container.getResources().getRequests() != null) {
          amounts.add(amount(container.getResources().getRequests(), resource));
        }
      }
    }
    return amounts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static BigDecimal amount(Map<String, Quantity> quantities, String resource) {
    Quantity quantity = quantities.get(resource);
    return quantity == null ? BigDecimal.ZERO : quantity.getNumericalAmount();
  }

  /** Other checks wait for the essential pods. */
  private void unready(List<Pod> pods) {
    List<Pod> own =
        pods.stream()
            .filter(pod -> !SystemPods.isEssential(pod.getMetadata(), pod.getSpec()))
            .toList();
    FailingPods.record(context, own);
    List<String> unready =
        own.stream()
            .filter(pod -> !Readiness.isPodReady(pod))
            .map(PodRemoval::name)
            .sorted()
            .toList();
    if (!unready.isEmpty()) {
      checks.advise(
          "ready pods",
          "the pods " + unready,
          false,
          "ready",
          "not ready",
          "repair them if you need them: the upgrade does not wait for these pods");
    }
  }
}
