package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects of a cluster that reviews need, at one moment. */
public final class ObjectSet {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final List<String> PATHS =
      List.of(
          "/api/v1/namespaces",
          "/api/v1/nodes",
          "/api/v1/pods",
          "/api/v1/services",
          "/api/v1/serviceaccounts",
          "/api/v1/configmaps",
          "/apis/apps/v1/deployments",
          "/apis/apps/v1/statefulsets",
          "/apis/apps/v1/daemonsets",
          "/apis/batch/v1/jobs",
          "/apis/batch/v1/cronjobs",
          "/apis/autoscaling/v1/horizontalpodautoscalers",
          "/apis/networking.k8s.io/v1/networkpolicies",
          "/apis/networking.k8s.io/v1/ingresses",
          "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices",
          "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
          "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
          "/apis/apiregistration.k8s.io/v1/apiservices",
          RBAC + "roles",
          RBAC + "rolebindings",
          RBAC + "clusterroles",
          RBAC + "clusterrolebindings");

  private final SortedMap<String, ApiObject> byTitle = new TreeMap<>();

  /** Of two objects with the same title, the later one counts. */
  public ObjectSet(Collection<ApiObject> objects) {
    objects.forEach(object -> byTitle.put(object.title(), object));
  }

  /** Reads a cluster with GET requests. It reads no Secrets. */
  public static ObjectSet read(KubernetesClient client) {
    List<ApiObject> objects = new ArrayList<>();
    for (String path : PATHS) {
      ApiObject list = ApiObject.parse(Objects.requireNonNullElse(client.raw(path), "{}"));
      list.json()
          .path("items")
          .forEach(
              item ->
                  objects.add(
                      new ApiObject(
                          ((ObjectNode) item).put("kind", list.kind().replaceFirst("List$", "")))));
    }
    return new ObjectSet(objects);
  }

  /** The objects of these kinds, by name. */
  public Stream<ApiObject> of(String... kinds) {
    return Stream.of(kinds)
        .flatMap(kind -> byTitle.subMap(kind + " ", kind + "!").values().stream());
  }

  /** One object; the namespace is empty for an object of the whole cluster. */
  public Optional<ApiObject> find(String kind, String namespace, String name) {
    return Optional.ofNullable(
        byTitle.get(kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name));
  }

  /** The objects that the cluster will have after a change. */
  public ObjectSet after(ObjectChange change) {
    ObjectSet next = new ObjectSet(byTitle.values());
    change.deleted().forEach(object -> next.byTitle.remove(object.title()));
    for (ApiObject each : change.applied()) {
      ApiObject object = each.copy();
      if (object.is("Namespace")) {
        labelsOf(object.name())
            .properties()
            .forEach(
                label ->
                    object
                        .json()
                        .withObject("/metadata/labels")
                        .putIfAbsent(label.getKey(), label.getValue()));
      }
      next.byTitle.put(object.title(), object);
    }
    return next;
  }

  JsonNode labelsOf(String namespace) {
    return find("Namespace", "", namespace)
        .map(ApiObject::copy)
        .orElseGet(() -> ApiObject.parse("{}"))
        .json()
        .withObject("/metadata/labels")
        .put("kubernetes.io/metadata.name", namespace);
  }

  /** Everything that has pods, without static pods. */
  public List<PodOwner> workloads() {
    return of("Deployment", "StatefulSet", "DaemonSet", "CronJob", "Job", "Pod")
        .filter(
            object ->
                !object.metadata().has("deletionTimestamp")
                    && !object.status().path("phase").asText().matches("Succeeded|Failed"))
        .filter(
            object ->
                object
                    .controller()
                    .filter(
                        owner ->
                            owner
                                .path("kind")
                                .asText()
                                .matches("ReplicaSet|StatefulSet|DaemonSet|Job|CronJob|Node"))
                    .isEmpty())
        .map(PodOwner::new)
        .toList();
  }

  static List<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).toList();
  }

  /** The first items, and the number of the others. */
  public static String some(Collection<?> items) {
    int most = 8;
    return items.stream().limit(most).map(Object::toString).collect(Collectors.joining(", "))
        + (items.size() > most ? " and %d more".formatted(items.size() - most) : "");
  }
}
