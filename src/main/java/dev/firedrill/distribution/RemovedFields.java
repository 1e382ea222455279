package dev.firedrill.distribution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ContainerNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the fields that an operator removed from an object of the installer. The API server records
 * who wrote a field, but not who removed one.
 *
 * @param usual the fields that the installer writes; items of lists have a {@code name}
 */
public record RemovedFields(JsonNode usual) {

  /** The paths of the usual fields that this object lacks, for example {@code ports.metrics}. */
  public List<String> in(JsonNode object) {
    return removeAgain(object, MissingNode.getInstance());
  }

  /** Removes the fields that the old object lacks from the new one, and returns their paths. */
  public List<String> removeAgain(JsonNode old, JsonNode now) {
    List<String> removed = new ArrayList<>();
    for (Map.Entry<String, JsonNode> field : parts(usual).entrySet()) {
      String name = field.getKey();
      JsonNode was = parts(old).get(name);
      JsonNode is = parts(now).getOrDefault(name, MissingNode.getInstance());
      if (was != null) {
        new RemovedFields(field.getValue())
            .removeAgain(was, is)
            .forEach(below -> removed.add(name + "." + below));
        continue;
      }
      removed.add(name);
      if (now instanceof ObjectNode fields) {
        fields.remove(name);
      } else if (now instanceof ContainerNode<?> items) {
        items.removeIf(is::equals);
      }
    }
    return removed;
  }

  /** The fields of an object, or the items of a list, by name. */
  private static Map<String, JsonNode> parts(JsonNode node) {
    Map<String, JsonNode> parts = new LinkedHashMap<>();
    node.forEachEntry(parts::put);
    if (node.isArray()) {
      node.forEach(item -> parts.put(item.path("name").asText(), item));
    }
    return parts;
  }
}
