package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Objects that the programs of a cluster create by themselves. */
public final class Derived {

  private static final Set<String> KINDS =
      Set.of(
          "Event",
          "Lease",
          "LeaseCandidate",
          "ComponentStatus",
          "PodMetrics",
          "NodeMetrics",
          "IPAddress",
          "ServiceCIDR",
          "APIService",
          "VolumeAttachment",
          "CSIStorageCapacity",
          "CertificateSigningRequest",
          "StorageVersion");

  private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
  private static final Set<String> FINISHED = Set.of("Succeeded", "Failed");

  private Derived() {}

  /** True if a copy of the cluster needs this object from the original. */
  public static boolean isOriginal(ApiObject object) {
    if (KINDS.contains(object.kind()) || object.metadata().has("deletionTimestamp")) {
      return false;
    }
    return switch (object.kind()) {
      case "Endpoints" -> false;
      case "Service" -> !object.path().equals("default/kubernetes");
      case "EndpointSlice" -> !object.label(MANAGED_BY).endsWith("controller.k8s.io");
      case "Pod" -> !FINISHED.contains(object.status().path("phase").asText());
      // The earlier revisions of a Deployment have no pods.
      case "ReplicaSet" ->
          object.controller().isEmpty() || object.spec().path("replicas").asInt(1) > 0;
      case "Secret" -> !object.json().path("type").asText().endsWith("service-account-token");
      default -> true;
    };
  }

  /**
   * The namespaces, service accounts and priority classes that the objects need and that the file
   * lacks.
   */
  public static List<ApiObject> missing(List<ApiObject> objects) {
    Set<String> present = new HashSet<>();
    objects.forEach(object -> present.add(object.title()));
    Map<String, ApiObject> missing = new LinkedHashMap<>();
    for (ApiObject object : objects) {
      for (String name : object.json().findValuesAsText("priorityClassName")) {
        if (!name.isEmpty() && !name.startsWith("system-")) {
          ApiObject priority = object("PriorityClass", name);
          priority.json().put("apiVersion", "scheduling.k8s.io/v1").put("value", 0);
          missing.put(priority.title(), priority);
        }
      }
      if (object.namespace().isEmpty() && !object.is("Pod")) {
        continue;
      }
      // Where "kubectl apply" puts an object without a namespace.
      String place = object.namespace().isEmpty() ? "default" : object.namespace();
      ApiObject namespace = object("Namespace", place);
      missing.put(namespace.title(), namespace);
      ApiObject account =
          object(
              "ServiceAccount",
              object.is("Pod")
                  ? object.spec().path("serviceAccountName").asText("default")
                  : "default");
      ((ObjectNode) account.metadata()).put("namespace", place);
      missing.put(account.title(), account);
    }
    missing.keySet().removeAll(present);
    return List.copyOf(missing.values());
  }

  private static ApiObject object(String kind, String name) {
    ObjectNode json = ServedKinds.JSON.createObjectNode();
    json.put("apiVersion", "v1").put("kind", kind).putObject("metadata").put("name", name);
    return new ApiObject(json);
  }
}
