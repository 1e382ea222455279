package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The arguments, variables and keys of ConfigMaps that the containers of a workload can read. */
final class PodSettings {
  private final PodOwner workload;
  private final ObjectSet objects;
  private final Map<String, String> found = new LinkedHashMap<>();

  private PodSettings(PodOwner workload, ObjectSet objects) {
    this.workload = workload;
    this.objects = objects;
  }

  /** The texts by their source, for example "its variable URL". */
  static Map<String, String> of(PodOwner workload, ObjectSet objects) {
    PodSettings settings = new PodSettings(workload, objects);
    workload.containers().forEach(settings::container);
    workload.pod().path("volumes").forEach(settings::volume);
    return settings.found;
  }

  private void container(JsonNode container) {
    for (String list : List.of("command", "args")) {
      add("its command", String.join(" ", ObjectSet.texts(container.path(list))));
    }
    for (JsonNode variable : container.path("env")) {
      JsonNode source = variable.at("/valueFrom/configMapKeyRef");
      String name = variable.path("name").asText();
      String value = data(source).path(source.path("key").asText()).asText();
      add("its variable " + name, name + "=" + variable.path("value").asText(value));
    }
    container.findValues("configMapRef").forEach(source -> keys(source, key -> true));
  }

  /** {@code items} selects keys for the volume, and {@code subPath} selects one of its files. */
  private void volume(JsonNode volume) {
    List<String> subPaths =
        workload.containers().stream()
            .flatMap(container -> container.path("volumeMounts").valueStream())
            .filter(mount -> mount.path("name").equals(volume.path("name")))
            .map(mount -> mount.path("subPath").asText())
            .toList();
    Predicate<String> mounted =
        file ->
            subPaths.stream()
                .anyMatch(path -> path.isEmpty() || (file + "/").startsWith(path + "/"));
    for (JsonNode source : volume.findValues("configMap")) {
      Map<String, String> files = new LinkedHashMap<>();
      source
          .path("items")
          .forEach(item -> files.put(item.path("key").asText(), item.path("path").asText()));
      keys(
          source,
          key ->
              (files.isEmpty() || files.containsKey(key))
                  && mounted.test(files.getOrDefault(key, key)));
    }
  }

  private void keys(JsonNode source, Predicate<String> visible) {
    data(source)
        .propertyStream()
        .filter(each -> visible.test(each.getKey()))
        .forEach(
            each ->
                add(
                    "the key %s of its ConfigMap %s"
                        .formatted(each.getKey(), source.path("name").asText()),
                    each.getKey() + "=" + each.getValue().asText()));
  }

  private void add(String source, String text) {
    found.merge(
        source,
        text.replaceAll("\\$\\(\\w*NAMESPACE\\)", workload.namespace()),
        (first, second) -> first + "\n" + second);
  }

  private JsonNode data(JsonNode source) {
    return objects
        .find("ConfigMap", workload.namespace(), source.path("name").asText())
        .map(map -> map.json().path("data"))
        .orElse(MissingNode.getInstance());
  }
}
