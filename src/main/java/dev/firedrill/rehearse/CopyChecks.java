package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;

/** Finds the problems that a copy shows before its first drain. */
final class CopyChecks {

  private static final String SEEN = "copy before the first drain";

  private final KubernetesClient client;
  private final Findings findings;

  CopyChecks(KubernetesClient client, Findings findings) {
    this.client = client;
    this.findings = findings;
  }

  /** Reports budgets that no tool can respect. */
  void budgets() {
    for (PodDisruptionBudget budget :
        client.policy().v1().podDisruptionBudget().inAnyNamespace().list().getItems()) {
      String namespace = budget.getMetadata().getNamespace();
      List<Pod> pods =
          client
              .pods()
              .inNamespace(namespace)
              .withLabelSelector(budget.getSpec().getSelector())
              .list()
              .getItems();
      if (!pods.isEmpty() && pods.stream().allMatch(CopyChecks::isOfDaemonSet)) {
        findings.add(
            new Finding(
                Severity.WARNING,
                "PodDisruptionBudget %s/%s".formatted(namespace, budget.getMetadata().getName()),
                "selects only pods of a DaemonSet. A drain leaves them on their node, and tools that"
                    + " evict them, such as node autoscalers, are refused each time",
                SEEN,
                "delete it; the updateStrategy of the DaemonSet limits its updates"));
      }
    }
  }

  /** Reports webhooks that must answer, and that have only one pod. */
  void webhooks(ApiObject configuration) {
    for (JsonNode webhook : configuration.json().path("webhooks")) {
      JsonNode service = webhook.at("/clientConfig/service");
      if (!webhook.path("failurePolicy").asText().equals("Ignore")
          && hasOnePod(service.path("namespace").asText(), service.path("name").asText())) {
        findings.add(
            new Finding(
                Severity.WARNING,
                configuration.title(),
                "its Service has one pod. While a drain moves it, the API server refuses the requests that need this webhook",
                SEEN,
                "run two of these pods on different nodes, with a PodDisruptionBudget"));
      }
    }
  }

  private boolean hasOnePod(String namespace, String name) {
    Service service =
        name.isEmpty() || namespace.isEmpty()
            ? null
            : client.services().inNamespace(namespace).withName(name).get();
    Map<String, String> selector = service == null ? Map.of() : service.getSpec().getSelector();
    return !selector.isEmpty()
        && client.pods().inNamespace(namespace).withLabels(selector).list().getItems().size() == 1;
  }

  private static boolean isOfDaemonSet(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> owner.getKind().equals("DaemonSet"));
  }

  /**
   * Reports workloads that are not ready before the upgrade.
   *
   * @param known the workloads that are not ready in the original either
   */
  void incomplete(ReadinessWatch readiness, List<String> known) {
    for (String workload : readiness.incomplete()) {
      int ready = readiness.ready(workload);
      boolean broken = known.contains(workload);
      String reason =
          broken ? "as in the cluster itself" : new MissingPods(client).reason(workload);
      findings.add(
          new Finding(
              ready == 0 && !broken ? Severity.BLOCKER : Severity.WARNING,
              workload,
              "%d of %d pods are ready: %s".formatted(ready, readiness.desired(workload), reason),
              SEEN,
              broken
                  ? "repair it first, or an upgrade that breaks it looks the same"
                  : Cures.of(reason, "find out why its pods do not start")));
    }
  }
}
