package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.BLOCKER;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.ports.ApiProblem;
import dev.firedrill.ports.Conflicts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Manifests that an operator applies, and others that the operator deletes first. */
public record ObjectChange(List<ApiObject> applied, List<ApiObject> deleted) {
  private static final String NAMESPACED =
      "Deployment|StatefulSet|DaemonSet|CronJob|Service|ConfigMap|NetworkPolicy|Role|RoleBinding";

  /** Puts objects without a namespace into "default", and namespaces first. */
  public ObjectChange {
    applied = placed(applied);
    deleted = placed(deleted);
  }

  private static List<ApiObject> placed(List<ApiObject> objects) {
    List<ApiObject> copies =
        objects.stream()
            .map(ApiObject::copy)
            .sorted(Comparator.comparing(object -> !object.is("Namespace")))
            .toList();
    for (ApiObject object : copies) {
      ObjectNode metadata = object.json().withObject("/metadata");
      metadata.remove(List.of("uid", "resourceVersion", "managedFields"));
      if (object.kind().startsWith("ClusterRole")) {
        metadata.remove("namespace");
      } else if (object.namespace().isEmpty()
          && object.kind().matches(NAMESPACED + "|Pod|Job|ServiceAccount|Ingress")) {
        metadata.put("namespace", "default");
      }
    }
    return copies;
  }

  /**
   * Makes the change. Repeatable. Workloads, Services, ConfigMaps, roles, bindings and policies are
   * replaced, so that a removed field is gone. Other objects are merged.
   *
   * @param dryRun true to only ask whether the API server accepts the objects
   * @return a finding for each object that the API server refuses
   */
  public List<Finding> applyTo(KubernetesClient client, boolean dryRun) {
    deleted.stream().filter(any -> !dryRun).forEach(object -> resource(client, object).delete());
    List<Finding> refused = new ArrayList<>();
    for (ApiObject object : applied) {
      try {
        Resource<HasMetadata> resource = resource(client, object);
        if (object.kind().matches(NAMESPACED + "|ClusterRole(Binding)?")
            && resource.get() != null) {
          replace(resource, dryRun);
        } else if (object.is("Namespace") && resource.get() != null) {
          resource.patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.JSON_MERGE)
                  .withDryRun(dryRun ? List.of("All") : null)
                  .build(),
              object.json().toString());
        } else {
          resource
              .dryRun(dryRun)
              .fieldManager("firedrill-change")
              .forceConflicts()
              .serverSideApply();
        }
      } catch (KubernetesClientException e) {
        // In a dry run, the namespace or the definition of an object may not exist yet.
        if (!dryRun || ApiProblem.isAnswer(e) && e.getCode() != 404) {
          refused.add(
              new Finding(
                  BLOCKER,
                  object.title(),
                  "the API server refuses it: " + ApiProblem.of(e).answer(),
                  "manifests",
                  "correct this manifest"));
        }
      }
    }
    return refused;
  }

  /** A controller can write the status after the client has read the resource version. */
  private static void replace(Resource<HasMetadata> resource, boolean dryRun) {
    Conflicts.retry(() -> resource.dryRun(dryRun).fieldValidation(Validation.STRICT).update());
  }

  private static Resource<HasMetadata> resource(KubernetesClient client, ApiObject object) {
    NamespaceableResource<HasMetadata> resource =
        client.resource(
            client.getKubernetesSerialization().<HasMetadata>unmarshal(object.json().toString()));
    return resource.inNamespace(object.namespace().isEmpty() ? "default" : object.namespace());
  }
}
