package dev.firedrill.rehearse;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.node.PodEviction;
import dev.firedrill.operations.node.PodRemoval;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds out which budgets keep the pods on a node. */
final class BlockedDrain {

  private final KubernetesClient client;

  BlockedDrain(KubernetesClient client) {
    this.client = client;
  }

  /** One finding for each budget, or pair of budgets, that blocks the drain. */
  List<Finding> findings(NodeName node) {
    List<Finding> findings = new ArrayList<>();
    for (Pod pod : PodRemoval.podsToMove(client, node)) {
      List<PodDisruptionBudget> budgets = new PodEviction(client).budgets(pod);
      if (budgets.size() > 1) {
        String names =
            budgets.stream()
                .map(budget -> budget.getMetadata().getName())
                .sorted()
                .collect(Collectors.joining(" and "));
        findings.add(
            blocker(
                "PodDisruptionBudget " + pod.getMetadata().getNamespace() + "/" + names,
                "both select pod "
                    + PodRemoval.name(pod)
                    + ", and the API then refuses every eviction",
                node,
                "keep one budget for these pods"));
      } else if (budgets.size() == 1 && budgets.get(0).getStatus().getDisruptionsAllowed() == 0) {
        findings.add(exhausted(budgets.get(0), pod, node));
      }
    }
    return findings;
  }

  private Finding exhausted(PodDisruptionBudget budget, Pod pod, NodeName node) {
    int expected = budget.getStatus().getExpectedPods();
    int desired = budget.getStatus().getDesiredHealthy();
    int healthy = budget.getStatus().getCurrentHealthy();
    String object =
        "PodDisruptionBudget %s/%s"
            .formatted(budget.getMetadata().getNamespace(), budget.getMetadata().getName());
    if (expected == 0) {
      return blocker(
          object,
          "permits no eviction, because the disruption controller cannot count its pods: their owner has"
              + " no scale subresource",
          node,
          "write minAvailable with a whole number, or let a Deployment or StatefulSet own the pods");
    }
    return desired >= expected
        ? blocker(
            object,
            "never permits an eviction: it requires %d ready pods, and there are only %d"
                .formatted(desired, expected),
            node,
            cure(budget, expected, autoscaler(pod)))
        : blocker(
            object,
            "permits no eviction now: %d of %d pods are ready, and it requires %d"
                .formatted(healthy, expected, desired),
            node,
            "find out why its other pods are not ready");
  }

  /** An autoscaler would remove an additional replica again. */
  private Optional<String> autoscaler(Pod pod) {
    return client
        .autoscaling()
        .v2()
        .horizontalPodAutoscalers()
        .inNamespace(pod.getMetadata().getNamespace())
        .list()
        .getItems()
        .stream()
        .filter(
            each ->
                pod.getMetadata()
                    .getName()
                    .startsWith(each.getSpec().getScaleTargetRef().getName() + "-"))
        .map(each -> each.getMetadata().getName())
        .findFirst();
  }

  private static Finding blocker(String object, String problem, NodeName node, String cure) {
    return new Finding(Severity.BLOCKER, object, problem, "drain of " + node, cure);
  }

  /** More replicas help only if the budget requires a fixed number of pods. */
  static String cure(PodDisruptionBudget budget, int pods, Optional<String> autoscaler) {
    IntOrString least = budget.getSpec().getMinAvailable();
    String alone = pods == 1 ? "run two replicas, and " : "";
    if (least == null) {
      return alone + "set maxUnavailable: 1";
    }
    String loosen = "replace minAvailable with maxUnavailable: 1";
    if (least.getIntVal() == null) {
      return alone + loosen;
    }
    return "%s, or run %d replicas%s"
        .formatted(
            loosen,
            Math.max(pods, least.getIntVal()) + 1,
            autoscaler
                .map(": raise minReplicas of the HorizontalPodAutoscaler "::concat)
                .orElse(""));
  }
}
