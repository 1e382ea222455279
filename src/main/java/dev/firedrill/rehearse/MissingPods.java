package dev.firedrill.rehearse;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;

/** Finds out why a workload has fewer ready pods than before. */
final class MissingPods {

  private final KubernetesClient client;

  MissingPods(KubernetesClient client) {
    this.client = client;
  }

  String reason(String workload) {
    return obstacle(workload).orElse("its pods are not ready yet");
  }

  /** What the scheduler, the controller manager or the API server says against a pod, if any. */
  Optional<String> obstacle(String workload) {
    String[] parts = workload.split("[ /]");
    String namespace = parts[1];
    LabelSelector selector = selector(parts[0], namespace, parts[2]);
    List<Pod> pods =
        client.pods().inNamespace(namespace).withLabelSelector(selector).list().getItems();
    Optional<String> unscheduled =
        pods.stream()
            .flatMap(pod -> pod.getStatus().getConditions().stream())
            .filter(
                condition ->
                    condition.getType().equals("PodScheduled")
                        && condition.getStatus().equals("False"))
            .map(condition -> String.valueOf(condition.getMessage()))
            // What would happen if the scheduler evicted other pods is not the cause.
            .map(message -> message.replaceFirst("\\.?( *preemption: .*)?$", ""))
            .findFirst();
    return unscheduled.or(() -> refusal(namespace, parts[2]));
  }

  private LabelSelector selector(String kind, String namespace, String name) {
    return kind.equals("Deployment")
        ? client
            .apps()
            .deployments()
            .inNamespace(namespace)
            .withName(name)
            .get()
            .getSpec()
            .getSelector()
        : client
            .apps()
            .statefulSets()
            .inNamespace(namespace)
            .withName(name)
            .get()
            .getSpec()
            .getSelector();
  }

  /** A controller that cannot create a pod writes an event. */
  private Optional<String> refusal(String namespace, String name) {
    return client.v1().events().inNamespace(namespace).list().getItems().stream()
        .filter(event -> "FailedCreate".equals(event.getReason()))
        .filter(event -> event.getInvolvedObject().getName().startsWith(name))
        .map(Event::getMessage)
        .map(message -> message.replaceFirst("^\\(combined from similar events\\): ", ""))
        .reduce((older, newer) -> newer);
  }
}
