package dev.firedrill.observe;

import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The versions of components that run as pods. The container has the name of the component, as in
 * the static pods of kubeadm and in the DaemonSet of kube-proxy. Its image tag is the version. A
 * waiting or terminated container has no version.
 */
final class RunningContainers {

  private final List<Pod> pods;

  RunningContainers(List<Pod> pods) {
    this.pods = List.copyOf(pods);
  }

  /** The running version on that node, or empty. */
  String version(NodeName node, Component component) {
    return pods.stream()
        .filter(pod -> node.value().equals(pod.getSpec().getNodeName()))
        .filter(pod -> pod.getStatus() != null)
        .flatMap(pod -> running(pod, component).map(status -> tag(pod, status)))
        .findFirst()
        .orElse("");
  }

  private static Stream<ContainerStatus> running(Pod pod, Component component) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(status -> status.getName().equals(component.value()))
        .filter(status -> status.getState() != null && status.getState().getRunning() != null);
  }

  private static String tag(Pod pod, ContainerStatus status) {
    return tag(status.getImage())
        .or(() -> specified(pod, status.getName()).flatMap(RunningContainers::tag))
        .orElse("");
  }

  /** Some runtimes report a digest instead of the image name. The pod spec contains the name. */
  private static Optional<String> specified(Pod pod, String container) {
    return pod.getSpec().getContainers().stream()
        .filter(each -> each.getName().equals(container))
        .map(Container::getImage)
        .findFirst();
  }

  private static Optional<String> tag(String image) {
    String name = image.contains("@") ? image.substring(0, image.indexOf('@')) : image;
    int colon = name.lastIndexOf(':');
    boolean tagged = colon > name.lastIndexOf('/') && !name.startsWith("sha256:");
    // A tag cannot contain a plus sign: v1.30.4-rke2r1-build20240815 is v1.30.4+rke2r1.
    return tagged
        ? Optional.of(name.substring(colon + 1).replaceFirst("-(\\w+)-build\\d+$", "+$1"))
        : Optional.empty();
  }
}
