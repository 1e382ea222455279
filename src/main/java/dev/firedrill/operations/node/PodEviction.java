package dev.firedrill.operations.node;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Asks the API server to evict pods ("API-initiated Eviction" in the Kubernetes documentation). */
public final class PodEviction {

  private static final String DRY_RUN = "All";

  private final KubernetesClient client;

  public PodEviction(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Evicts the pod.
   *
   * @throws KubernetesClientException if the API server refuses or does not answer
   */
  void evict(Pod pod) {
    send(pod, List.of());
  }

  /**
   * Asks with a dry run why the pod cannot be evicted now; changes nothing.
   *
   * @return empty if the API server permits the eviction, or the pod is gone
   * @throws KubernetesClientException if the API server gives no answer
   */
  public Optional<EvictionRefusal> refusal(Pod pod) {
    try {
      send(pod, List.of(DRY_RUN));
      return Optional.empty();
    } catch (KubernetesClientException refused) {
      return refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND
          ? Optional.empty()
          : Optional.of(refusal(pod, refused));
    }
  }

  /**
   * The refusal in the answer to an eviction.
   *
   * @throws KubernetesClientException the same exception if it is only a temporary error
   */
  EvictionRefusal refusal(Pod pod, KubernetesClientException refused) {
    EvictionRefusal refusal = EvictionRefusal.of(refused).orElseThrow(() -> refused);
    return refusal.isOfSeveralBudgets()
        ? refusal.naming(
            budgets(pod).stream().map(budget -> budget.getMetadata().getName()).sorted().toList())
        : refusal;
  }

  /** The disruption budgets that select the pod. */
  public List<PodDisruptionBudget> budgets(Pod pod) {
    return List.copyOf(budgets(pod.getMetadata().getNamespace(), List.of(pod)).keySet());
  }

  /**
   * Each budget that selects some of these pods of a namespace, with the names of those pods. The
   * API server evaluates the selectors.
   */
  public Map<PodDisruptionBudget, List<String>> budgets(String namespace, List<Pod> pods) {
    List<String> names = pods.stream().map(PodRemoval::name).toList();
    Map<PodDisruptionBudget, List<String>> found = new LinkedHashMap<>();
    for (PodDisruptionBudget budget :
        client.policy().v1().podDisruptionBudget().inNamespace(namespace).list().getItems()) {
      LabelSelector selector = budget.getSpec().getSelector();
      if (selector != null) {
        client.pods().inNamespace(namespace).withLabelSelector(selector).list().getItems().stream()
            .map(PodRemoval::name)
            .filter(names::contains)
            .forEach(name -> found.computeIfAbsent(budget, any -> new ArrayList<>()).add(name));
      }
    }
    return found;
  }

  /** Sends a raw request, because the typed client returns false for every kind of refusal. */
  private void send(Pod pod, List<String> dryRun) {
    client.raw(
        "/api/v1/namespaces/%s/pods/%s/eviction"
            .formatted(pod.getMetadata().getNamespace(), pod.getMetadata().getName()),
        "POST",
        new EvictionBuilder()
            .withNewMetadata()
            .withName(pod.getMetadata().getName())
            .withNamespace(pod.getMetadata().getNamespace())
            .endMetadata()
            .withDeleteOptions(new DeleteOptionsBuilder().withDryRun(dryRun).build())
            .build());
  }
}
