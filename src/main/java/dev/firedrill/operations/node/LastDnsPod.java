package dev.firedrill.operations.node;

import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets the last ready DNS pod stay in a drain until another one is ready. kubeadm gives CoreDNS no
 * PodDisruptionBudget, and its pods are often on one node.
 */
final class LastDnsPod {

  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String NAMESPACE = "kube-system";
  private static final String LABEL = "k8s-app";
  private static final String DNS = "kube-dns";

  private final OperationContext context;
  private @Nullable Instant deadline;
  private boolean released;

  LastDnsPod(OperationContext context) {
    this.context = context;
  }

  /** True if the pod is the last ready one, and another one can still become ready in time. */
  boolean mustStay(Pod pod) {
    if (!pod.getMetadata().getNamespace().equals(NAMESPACE)
        || !DNS.equals(pod.getMetadata().getLabels().get(LABEL))
        || !serves(pod)) {
      return false;
    }
    List<Pod> others =
        context
            .cluster()
            .kubernetes()
            .client()
            .pods()
            .inNamespace(NAMESPACE)
            .withLabel(LABEL, DNS)
            .list()
            .getItems()
            .stream()
            .filter(other -> !PodRemoval.name(other).equals(PodRemoval.name(pod)))
            .toList();
    if (others.stream().anyMatch(LastDnsPod::serves)) {
      return false;
    }
    if (deadline == null) {
      deadline = context.now().plus(LIMIT);
    }
    released =
        others.isEmpty()
            || others.stream().anyMatch(LastDnsPod::isUnschedulable)
            || context.now().isAfter(deadline);
    return !released;
  }

  /** True if the drain could not wait for another pod. */
  boolean wasReleased() {
    return released;
  }

  private static boolean serves(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() == null && Readiness.isPodReady(pod);
  }

  private static boolean isUnschedulable(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .anyMatch(condition -> "Unschedulable".equals(condition.getReason()));
  }
}
