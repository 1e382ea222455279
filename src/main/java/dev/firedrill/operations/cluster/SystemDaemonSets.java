package dev.firedrill.operations.cluster;

import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Waits for the essential DaemonSets of the system, for example kube-proxy. The upgrade of the last
 * control plane node changes them, and their pods are then replaced node by node. If a controller
 * manager or scheduler restarts in between, a node has no kube-proxy until there is a new leader.
 */
public final class SystemDaemonSets {

  private SystemDaemonSets() {}

  /** Every node has the newest pod of each DaemonSet, as in {@code kubectl rollout status}. */
  public static Condition<Boolean> rolledOut(KubernetesClient client) {
    return new Condition<>(
        "rolled out",
        "the DaemonSets of " + SystemPods.NAMESPACES,
        () -> {
          List<RolloutStatus> behind =
              SystemPods.NAMESPACES.stream()
                  .flatMap(
                      name ->
                          client.apps().daemonSets().inNamespace(name).list().getItems().stream())
                  .filter(set -> !RolloutStatus.isOnDelete(set))
                  .filter(
                      set ->
                          SystemPods.isEssential(
                              set.getMetadata(), set.getSpec().getTemplate().getSpec()))
                  .map(RolloutStatus::of)
                  .filter(set -> !set.isComplete())
                  .toList();
          return Poll.when(
              behind.isEmpty(),
              () ->
                  behind.stream().map(RolloutStatus::describe).collect(Collectors.joining(", "))
                      + missingImages(client));
        },
        "find the reason with kubectl describe of the pods that are not ready, correct it, then run"
            + " the step again");
  }

  /** The images that a kubelet cannot get, each with a node; empty if there are none. */
  private static String missingImages(KubernetesClient client) {
    Map<String, String> images = new TreeMap<>();
    for (String namespace : SystemPods.NAMESPACES) {
      for (Pod pod : client.pods().inNamespace(namespace).list().getItems()) {
        List<ContainerStatus> containers =
            pod.getStatus() == null ? List.of() : pod.getStatus().getContainerStatuses();
        for (ContainerStatus container : containers) {
          ContainerStateWaiting waiting =
              container.getState() == null ? null : container.getState().getWaiting();
          if (waiting != null && String.valueOf(waiting.getReason()).contains("Image")) {
            images.putIfAbsent(container.getImage(), pod.getSpec().getNodeName());
          }
        }
      }
    }
    return images.entrySet().stream()
        .map(each -> "; node %s cannot get image %s".formatted(each.getValue(), each.getKey()))
        .collect(Collectors.joining())
        .concat(
            images.isEmpty()
                ? ""
                : "; run load-images with the version of these images, also for a machine that was replaced");
  }
}
