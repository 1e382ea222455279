package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.CreatedFields;
import dev.firedrill.rehearse.objects.CreationOrder;
import dev.firedrill.rehearse.objects.Derived;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.rehearse.objects.ServedKinds.Served;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.review.ApiObject;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the objects of a cluster again in a copy: owners before the objects that they own, with
 * new UIDs in every reference. Controllers must not run meanwhile.
 */
final class Restoration {

  private static final int CONFLICT = 409;

  /** Status that says what exists outside of the API, and that no controller of the copy writes. */
  private static final Set<String> WITH_STATUS =
      Set.of("Node", "Pod", "PersistentVolume", "PersistentVolumeClaim", "CSINode");

  private static final Duration DEFINITIONS_LIMIT = Duration.ofMinutes(2);

  private final KubernetesClient client;
  private final TimeSource time;
  private final WebhookStandIn webhooks;
  private final List<ApiObject> admission = new ArrayList<>();
  private final Map<String, String> uids = new HashMap<>();
  private final Map<String, String> refused = new LinkedHashMap<>();
  private ServedKinds served;
  private int created;

  Restoration(KubernetesClient client, WebhookStandIn webhooks, TimeSource time) {
    this.client = client;
    this.webhooks = webhooks;
    this.time = time;
    this.served = ServedKinds.read(client);
  }

  /** The objects that the copy lacks, with the reasons. */
  Map<String, String> refused() {
    return refused;
  }

  int created() {
    return created;
  }

  /**
   * Lets the API server call webhooks. Call this after their pods are ready.
   *
   * @param now a client of the API server that runs now
   */
  void addWebhooks(KubernetesClient now) {
    for (ApiObject each : admission) {
      ObjectNode fresh = fresh(webhooks.redirected(each));
      served
          .of(each)
          .ifPresent(
              kind -> {
                try {
                  now.raw(kind.all(), "POST", fresh);
                } catch (KubernetesClientException e) {
                  refused.put(each.title(), Unread.reason(e));
                }
              });
    }
  }

  /** Creates all objects that no controller creates, except admission webhooks. */
  void restore(ClusterObjects cluster) {
    List<ApiObject> objects =
        new ArrayList<>(cluster.objects().stream().filter(Derived::isOriginal).toList());
    objects.addAll(Derived.missing(objects));
    objects.stream().filter(Restoration::isWebhook).forEach(admission::add);
    objects.removeIf(Restoration::isWebhook);
    objects.sort(Comparator.comparingInt(CreationOrder::rank));
    List<ApiObject> definitions = objects.stream().filter(CreationOrder::isFirst).toList();
    createAll(definitions.stream().map(webhooks::redirected).toList());
    awaitDefinitions(definitions);
    createAll(objects.stream().filter(object -> !CreationOrder.isFirst(object)).toList());
  }

  private static boolean isWebhook(ApiObject object) {
    return object.kind().endsWith("WebhookConfiguration");
  }

  /** In several passes, because an owner can have an owner itself. */
  private void createAll(List<ApiObject> objects) {
    Set<String> known = new HashSet<>();
    objects.forEach(object -> known.add(object.uid()));
    List<ApiObject> waiting = new ArrayList<>(objects);
    while (!waiting.isEmpty()) {
      List<ApiObject> later = new ArrayList<>();
      for (ApiObject object : waiting) {
        boolean ownerFirst =
            object.owners().stream()
                .map(owner -> owner.path("uid").asText())
                .anyMatch(uid -> known.contains(uid) && !uids.containsKey(uid));
        if (ownerFirst) {
          later.add(object);
        } else {
          create(object);
          known.remove(object.uid());
        }
      }
      if (later.size() == waiting.size()) {
        later.forEach(object -> refused.put(object.title(), "its owners own each other"));
        return;
      }
      waiting = later;
    }
  }

  private void create(ApiObject saved) {
    Optional<Served> kind = served.of(saved);
    if (kind.isEmpty()) {
      refused.put(saved.title(), "the API does not serve " + saved.apiVersion());
      return;
    }
    if (kind.get().namespaced() && saved.namespace().isEmpty()) {
      // Where "kubectl apply" would put it.
      ((ObjectNode) saved.metadata()).put("namespace", "default");
    }
    String path = kind.get().in(saved.namespace());
    ObjectNode fresh = fresh(saved);
    try {
      JsonNode now = ServedKinds.parse(String.valueOf(client.raw(path, "POST", fresh)));
      uids.put(saved.uid(), now.path("metadata").path("uid").asText());
      created++;
      if (saved.json().has("status")
          && (WITH_STATUS.contains(saved.kind()) || ApiObject.isCustom(saved.group()))) {
        writeStatus(saved, (ObjectNode) now, path, kind.get());
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() == CONFLICT) {
        keepUid(saved, path);
      } else {
        refused.put(saved.title(), Unread.reason(e));
      }
    }
  }

  /** The API server creates some objects itself, for example the namespace "default". */
  private void keepUid(ApiObject saved, String path) {
    JsonNode found = ServedKinds.get(client, path + "/" + saved.name());
    uids.put(saved.uid(), found.path("metadata").path("uid").asText());
  }

  private void writeStatus(ApiObject saved, ObjectNode now, String path, Served kind) {
    if (!kind.hasStatus()) {
      return;
    }
    now.set("status", saved.status());
    client.raw(path + "/" + saved.name() + "/status", "PUT", now);
  }

  private ObjectNode fresh(ApiObject saved) {
    ApiObject copy = saved.copy();
    ObjectNode json = copy.json();
    json.remove("status");
    ObjectNode metadata = (ObjectNode) json.path("metadata");
    metadata.remove(
        List.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "managedFields",
            "selfLink"));
    CreatedFields.adapt(copy);
    if (metadata.path("labels") instanceof ObjectNode labels) {
      labels
          .properties()
          .forEach(
              label -> {
                String uid = uids.get(label.getValue().asText());
                if (uid != null) {
                  label.setValue(labels.textNode(uid));
                }
              });
    }
    ArrayNode owners = json.arrayNode();
    for (JsonNode owner : saved.owners()) {
      String uid = uids.get(owner.path("uid").asText());
      // The garbage collector deletes objects whose owner does not exist.
      if (uid != null) {
        owners.add(((ObjectNode) owner.deepCopy()).put("uid", uid));
      }
    }
    metadata.set("ownerReferences", owners);
    if (saved.is("PersistentVolume")
        && json.path("spec").path("claimRef") instanceof ObjectNode c) {
      c.remove("resourceVersion");
      Optional.ofNullable(uids.get(c.path("uid").asText()))
          .ifPresentOrElse(uid -> c.put("uid", uid), () -> c.remove("uid"));
    }
    return json;
  }

  /** A custom resource is served only some time after its definition was created. */
  private void awaitDefinitions(List<ApiObject> definitions) {
    List<String> names =
        definitions.stream()
            .filter(each -> each.is("CustomResourceDefinition"))
            .filter(each -> !refused.containsKey(each.title()))
            .map(ApiObject::name)
            .toList();
    new Await(time)
        .until(
            new Condition<>(
                "served",
                "the custom resources",
                () -> {
                  List<String> missing =
                      names.stream().filter(name -> !isEstablished(name)).toList();
                  return Poll.when(missing.isEmpty(), () -> "not served yet: " + missing);
                }),
            DEFINITIONS_LIMIT);
    served = ServedKinds.read(client);
  }

  private boolean isEstablished(String definition) {
    CustomResourceDefinition found =
        client.apiextensions().v1().customResourceDefinitions().withName(definition).get();
    return Optional.ofNullable(found.getStatus())
        .map(CustomResourceDefinitionStatus::getConditions)
        .orElse(List.of())
        .stream()
        .anyMatch(
            condition ->
                condition.getType().equals("Established") && condition.getStatus().equals("True"));
  }
}
