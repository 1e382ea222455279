package dev.firedrill.operations.cluster;

import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The pods of the system namespaces. */
public final class SystemPods {

  /** The namespaces of the system and of its pod network. */
  public static final List<String> NAMESPACES = List.of("kube-system", "kube-flannel");

  private static final String ESSENTIAL =
      "(etcd|coredns|kube-(apiserver|controller-manager|scheduler|proxy|flannel))(-.*)?";

  static final Duration LIMIT = Duration.ofMinutes(3);

  private SystemPods() {}

  /**
   * True for the pods without which a node does not work: static pods, kube-proxy, the pod network
   * and DNS.
   */
  public static boolean isEssential(ObjectMeta metadata, @Nullable PodSpec pod) {
    return NAMESPACES.contains(metadata.getNamespace())
        && (metadata.getName().matches(ESSENTIAL)
            || pod != null && "system-node-critical".equals(pod.getPriorityClassName()));
  }

  /**
   * All pods are ready, except those of completed Jobs and the ignored ones; returns the number of
   * pods.
   */
  public static Condition<Integer> ready(KubernetesClient client, Predicate<Pod> ignored) {
    return new Condition<>(
        "ready",
        "every pod of " + NAMESPACES,
        () -> {
          List<Pod> pods =
              NAMESPACES.stream()
                  .flatMap(name -> client.pods().inNamespace(name).list().getItems().stream())
                  .filter(ignored.negate())
                  .filter(pod -> !"Succeeded".equals(pod.getStatus().getPhase()))
                  .toList();
          String unready =
              pods.stream()
                  .filter(pod -> !Readiness.isPodReady(pod))
                  .map(pod -> pod.getMetadata().getName() + " " + state(pod))
                  .collect(Collectors.joining(", "));
          return unready.isEmpty() && !pods.isEmpty()
              ? new Poll.Done<>(pods.size())
              : new Poll.Pending<>(pods.isEmpty() ? "no pods" : "not ready: " + unready);
        });
  }

  private static String state(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(each -> each.getState() != null && each.getState().getWaiting() != null)
        .map(each -> String.valueOf(each.getState().getWaiting().getReason()))
        .findFirst()
        .orElse(pod.getStatus().getPhase());
  }
}
