package dev.firedrill.eks;

import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.model.NodeGroupUpdate;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Evicts the pod of a Fargate node. Its replacement gets a node with the version of the control
 * plane.
 */
record FargateRestart(EksCluster cluster, Part node) {
  void run() {
    for (Pod pod :
        cluster
            .kubernetes()
            .pods()
            .inAnyNamespace()
            .withField("spec.nodeName", node.name())
            .list()
            .getItems()) {
      String name = "pod " + pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
      if (owner(pod).isEmpty()) {
        throw new OperationFailed(
            "restarting " + name,
            "a controller that replaces it",
            "a pod of a Job or without a controller",
            "delete the pod when its work is done. Then " + EksFailure.AGAIN);
      }
      // An earlier process can have evicted another pod of this workload.
      awaitWorkload(pod, name);
      await(
          "evicted",
          name,
          () -> Poll.when(evict(pod), () -> "a PodDisruptionBudget refuses the eviction"));
      awaitWorkload(pod, name);
    }
    await(
        "removed",
        node.toString(),
        () ->
            Poll.when(
                cluster.nodes().stream().noneMatch(each -> each.name().equals(node.name())),
                () -> "it exists"));
  }

  /** The UID protects a replacement with the same name, as in a StatefulSet. */
  private boolean evict(Pod pod) {
    String namespace = pod.getMetadata().getNamespace();
    String name = pod.getMetadata().getName();
    Eviction eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withNamespace(namespace)
            .withName(name)
            .endMetadata()
            .withDeleteOptions(
                new DeleteOptionsBuilder()
                    .withNewPreconditions(null, pod.getMetadata().getUid())
                    .build())
            .build();
    try {
      return cluster.kubernetes().pods().inNamespace(namespace).withName(name).evict(eviction);
    } catch (KubernetesClientException refused) {
      if (refused.getCode() == 404 || refused.getCode() == 409) {
        return true;
      }
      throw refused;
    }
  }

  private void awaitWorkload(Pod pod, String name) {
    await(
        "ready",
        "the workload of " + name,
        () -> {
          List<String> unready =
              cluster
                  .kubernetes()
                  .pods()
                  .inNamespace(pod.getMetadata().getNamespace())
                  .list()
                  .getItems()
                  .stream()
                  .filter(
                      each ->
                          owner(each).equals(owner(pod))
                              && !"Failed".equals(each.getStatus().getPhase()))
                  .filter(each -> each.isMarkedForDeletion() || !Readiness.isPodReady(each))
                  .map(each -> each.getMetadata().getName())
                  .toList();
          return Poll.when(unready.isEmpty(), () -> "not ready: " + unready);
        });
  }

  private static Optional<String> owner(Pod pod) {
    return DrainOptions.controller(pod)
        .filter(owner -> !owner.getKind().equals("Job"))
        .map(OwnerReference::getUid);
  }

  private void await(String expected, String object, Supplier<Poll<Boolean>> poll) {
    cluster.aws().await(new Condition<>(expected, object, poll), NodeGroupUpdate.EVICTION_LIMIT);
  }
}
