package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Removes the values of Secrets, ConfigMaps and environment variables. Their keys and names stay,
 * because pods refer to them.
 */
public final class Redaction {

  /** An empty JSON object in Base64, because the API checks these two keys. */
  private static final String EMPTY_OBJECT = "e30=";

  private static final Set<String> JSON_KEYS = Set.of(".dockerconfigjson", ".dockercfg");

  /** A copy of the whole object that kubectl writes. */
  private static final String APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  /** A field with values, in JSON or YAML. */
  private static final Pattern VALUES =
      Pattern.compile("\\b(data|stringData|binaryData|env)[\\\\\"]*\\s*:");

  /** The start of a gzip file and of a zip file, in Base64. */
  private static final Pattern COMPRESSED = Pattern.compile("^(H4sI|UEsDB)");

  private Redaction() {}

  /** Other tools keep copies of an object in annotations too, for example kapp and Rancher. */
  private static boolean isCopy(String key, String value) {
    return key.endsWith("token-secret.value")
        || VALUES.matcher(value).find()
        || COMPRESSED.matcher(value).find();
  }

  /** Removes the values from the object itself. */
  public static void apply(ApiObject object) {
    if (object.metadata().path("annotations") instanceof ObjectNode annotations) {
      annotations.remove(APPLIED);
      annotations.properties().removeIf(each -> isCopy(each.getKey(), each.getValue().asText()));
    }
    if (object.is("Secret") || object.is("ConfigMap")) {
      for (String field : List.of("data", "stringData", "binaryData")) {
        if (object.json().get(field) instanceof ObjectNode values) {
          empty(values, object.is("Secret"));
        }
      }
      return;
    }
    environment(object.json());
  }

  private static void empty(ObjectNode values, boolean secret) {
    List<String> keys = new ArrayList<>();
    values.fieldNames().forEachRemaining(keys::add);
    keys.forEach(key -> values.put(key, secret && JSON_KEYS.contains(key) ? EMPTY_OBJECT : ""));
  }

  /** Also finds the containers in templates, revisions and custom resources. */
  private static void environment(JsonNode node) {
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        if (field.getKey().equals("env") && field.getValue() instanceof ArrayNode variables) {
          variables.forEach(Redaction::emptyVariable);
        } else {
          environment(field.getValue());
        }
      }
    } else if (node instanceof ArrayNode items) {
      items.forEach(Redaction::environment);
    }
  }

  private static void emptyVariable(JsonNode variable) {
    if (variable instanceof ObjectNode object && object.has("value")) {
      object.put("value", "");
    }
  }
}
