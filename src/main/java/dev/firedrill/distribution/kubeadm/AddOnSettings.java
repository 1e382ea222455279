package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.Conflicts;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps what an operator changed in CoreDNS and kube-proxy. kubeadm replaces these objects. The API
 * server records who wrote each field ("Server-Side Apply", field management).
 */
final class AddOnSettings {
  /** Exists only while kubeadm runs, or after a kill. */
  private static final String SAVED = "/etc/kubernetes/firedrill-add-ons.json";

  private static final ObjectMapper JSON = new ObjectMapper();

  private AddOnSettings() {}

  /** The objects of kubeadm with fields that another program wrote. */
  static List<HasMetadata> changed(KubernetesClient client, StoredConfiguration stored) {
    String system = "kube-system";
    List<HasMetadata> objects = new ArrayList<>();
    if (!stored.disablesDns()) {
      Collections.addAll(
          objects,
          client.apps().deployments().inNamespace(system).withName("coredns").get(),
          client.services().inNamespace(system).withName("kube-dns").get(),
          client.serviceAccounts().inNamespace(system).withName("coredns").get());
    }
    if (!stored.disablesProxy()) {
      Collections.addAll(
          objects,
          client.apps().daemonSets().inNamespace(system).withName("kube-proxy").get(),
          client.configMaps().inNamespace(system).withName("kube-proxy").get(),
          client.serviceAccounts().inNamespace(system).withName("kube-proxy").get());
    }

    objects.add(client.configMaps().inNamespace(system).withName("kubelet-config").get());
    objects.removeIf(each -> each == null || ManualFields.written(each).isEmpty());
    return objects;
  }

  /** Saves the changed objects on the node, runs the upgrade, and applies the changes again. */
  static void keep(
      NodeShell node, KubernetesClient client, StoredConfiguration stored, Runnable upgrade) {
    ObjectNode saved =
        RequiredCommand.readIfPresent(node, SAVED)
            .map(bytes -> parse(new String(bytes, StandardCharsets.UTF_8)))
            .orElseGet(JSON::createObjectNode);
    changed(client, stored)
        .forEach(
            each ->
                saved.set(
                    each.getKind() + " " + each.getMetadata().getName(), JSON.valueToTree(each)));
    if (saved.isEmpty()) {
      upgrade.run();
      return;
    }
    RequiredCommand.writePrivate(
        node, SAVED, saved.toPrettyString().getBytes(StandardCharsets.UTF_8));
    upgrade.run();
    saved.forEachEntry(
        (name, old) -> {
          try {
            restore(client, old);
          } catch (KubernetesClientException e) {
            if (e.getCode() != 422) {
              throw e;
            }
            throw UnexpectedContent.on(
                node.node(),
                SAVED,
                "settings that fit the new " + name,
                String.valueOf(e.getMessage()),
                "apply the settings in this file yourself, delete it, and run the step again");
          }
        });
    RequiredCommand.run(node, RequiredCommand.remove(SAVED));
  }

  /** Repeats after a conflict, because the rollout that kubeadm started changes the status. */
  static void restore(KubernetesClient client, JsonNode old) {
    Conflicts.retry(
        () -> {
          HasMetadata now = client.resource(old.toString()).get();
          if (now != null) {
            ObjectNode merged = merged(old, JSON.valueToTree(now));
            merged.withObject("/metadata").remove("managedFields");
            client.resource(merged.toString()).update();
          }
        });
  }

  /** Copies the fields of other programs from the old object into the new one. */
  static ObjectNode merged(JsonNode old, ObjectNode now) {
    for (JsonNode entry : old.at("/metadata/managedFields")) {
      if (!entry.path("manager").asText().matches(ManualFields.OWN_MANAGERS)) {
        copy(entry.path("fieldsV1"), old, now);
      }
    }
    ManualFields.removed(old).removeAgain(old, now);
    if (old.has("imagePullSecrets")) {
      now.set("imagePullSecrets", old.get("imagePullSecrets"));
    }
    return now;
  }

  private static void copy(JsonNode written, JsonNode old, ObjectNode now) {
    written.forEachEntry(
        (key, below) -> {
          String name = key.replaceFirst("^f:", "");
          if (!old.has(name) || ManualFields.LEFT_TO_KUBEADM.contains(name)) {
            return;
          }
          // These three are also changed by removing a part, for example the limits.
          if (below.isEmpty()
              || !now.has(name)
              || name.matches("strategy|updateStrategy|resources")) {
            now.set(name, old.get(name));
          } else if (now.get(name) instanceof ArrayNode items) {
            if (name.equals("ports")) {
              removeRenumbered(old.get(name), items);
            }
            below.forEachEntry(
                (item, fields) ->
                    find(old.get(name), item)
                        .ifPresent(
                            was ->
                                find(items, item)
                                    .ifPresentOrElse(
                                        is -> copy(fields, was, is), () -> items.add(was))));
          } else if (now.get(name) instanceof ObjectNode part) {
            copy(below, old.get(name), part);
          }
        });
  }

  /** The key of a port is its number, so a changed number would give two ports one name. */
  private static void removeRenumbered(JsonNode oldPorts, ArrayNode ports) {
    for (JsonNode was : oldPorts) {
      ports.removeIf(
          is -> is.path("name").equals(was.path("name")) && !number(is).equals(number(was)));
    }
  }

  private static JsonNode number(JsonNode port) {
    return port.has("port") ? port.get("port") : port.path("containerPort");
  }

  /** The item with a key such as {@code k:{"name":"coredns"}}. */
  private static Optional<ObjectNode> find(JsonNode items, String key) {
    return items
        .valueStream()
        .filter(
            item ->
                key.startsWith("k:")
                    && parse(key.substring(2))
                        .propertyStream()
                        .allMatch(part -> part.getValue().equals(item.get(part.getKey()))))
        .map(ObjectNode.class::cast)
        .findFirst();
  }

  private static ObjectNode parse(String json) {
    return Serialization.unmarshal(json, ObjectNode.class);
  }

  /**
   * The removed add-ons that return. From 1.32 on, kubeadm installs them unless its configuration
   * says otherwise (kubeadm#3137). Earlier versions skip an add-on whose ConfigMap is missing.
   */
  static Map<String, String> returning(KubernetesClient client, StoredConfiguration stored) {
    Map<String, String> found = new TreeMap<>();
    if (client.apps().daemonSets().inNamespace("kube-system").withName("kube-proxy").get() == null
        && !stored.disablesProxy()) {
      prevention(client, stored, "proxy", "kube-proxy")
          .ifPresent(next -> found.put("kube-proxy", next));
    }
    if (CoreDns.of(client).isMissing() && !stored.disablesDns()) {
      prevention(client, stored, "dns", "coredns").ifPresent(next -> found.put("CoreDNS", next));
    }
    return found;
  }

  private static Optional<String> prevention(
      KubernetesClient client, StoredConfiguration stored, String section, String map) {
    if (!stored.version().equals("v1beta3")) {
      return Optional.of(
          "write \"%s: {disabled: true}\" into the ConfigMap kubeadm-config".formatted(section));
    }
    return Optional.ofNullable(client.configMaps().inNamespace("kube-system").withName(map).get())
        .map(found -> "delete the ConfigMap " + map);
  }
}
