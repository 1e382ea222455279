package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.review.ApiObject;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the pods of custom resources again after an eviction, because their operators do not run
 * in the copy.
 */
final class OperatorPods implements AutoCloseable {

  private final KubernetesClient client;
  private @Nullable SharedIndexInformer<Pod> informer;

  OperatorPods(KubernetesClient client) {
    this.client = client;
  }

  void start() {
    informer = client.pods().inAnyNamespace().inform(new Handler());
  }

  private void replace(Pod deleted) {
    ApiObject saved = new ApiObject(ServedKinds.JSON.convertValue(deleted, ObjectNode.class));
    if (saved.controller().isEmpty()
        || !ApiObject.isCustom(
            ApiObject.groupOf(saved.controller().get().path("apiVersion").asText()))) {
      return;
    }
    ObjectNode json = saved.copy().json();
    json.remove("status");
    ((ObjectNode) json.path("spec")).remove("nodeName");
    ((ObjectNode) json.path("metadata"))
        .remove(
            List.of(
                "uid",
                "resourceVersion",
                "creationTimestamp",
                "deletionTimestamp",
                "deletionGracePeriodSeconds"));
    try {
      client.raw("/api/v1/namespaces/" + saved.namespace() + "/pods", "POST", json);
    } catch (KubernetesClientException refused) {
      // The readiness of its workload shows that the pod is missing.
      return;
    }
  }

  @Override
  public void close() {
    if (informer != null) {
      informer.close();
    }
  }

  private final class Handler implements ResourceEventHandler<Pod> {
    @Override
    public void onAdd(Pod pod) {
      // Only deleted pods matter.
    }

    @Override
    public void onUpdate(Pod old, Pod pod) {
      // Only deleted pods matter.
    }

    @Override
    public void onDelete(Pod pod, boolean unknown) {
      replace(pod);
    }
  }
}
