package dev.firedrill.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An object of the Kubernetes API.
 *
 * @param json the object with its apiVersion and kind
 */
public record ApiObject(ObjectNode json) {

  private static final ObjectMapper JSON = new ObjectMapper();

  public static ApiObject parse(String json) {
    try {
      return new ApiObject((ObjectNode) JSON.readTree(json));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("expected an object in JSON: " + json, e);
    }
  }

  public String apiVersion() {
    return json.path("apiVersion").asText();
  }

  /** The group, which is empty for the core API. */
  public String group() {
    return groupOf(apiVersion());
  }

  /** The group of a version of the API, for example {@code apps} of {@code apps/v1}. */
  public static String groupOf(String apiVersion) {
    int slash = apiVersion.indexOf('/');
    return slash < 0 ? "" : apiVersion.substring(0, slash);
  }

  /** True for the group of a custom resource. */
  public static boolean isCustom(String group) {
    return group.contains(".") && !group.endsWith("k8s.io");
  }

  public String kind() {
    return json.path("kind").asText();
  }

  public String name() {
    return metadata().path("name").asText();
  }

  /** The namespace, or empty for an object of the whole cluster. */
  public String namespace() {
    return metadata().path("namespace").asText();
  }

  public String uid() {
    return metadata().path("uid").asText();
  }

  public JsonNode metadata() {
    return json.path("metadata");
  }

  public JsonNode spec() {
    return json.path("spec");
  }

  public JsonNode status() {
    return json.path("status");
  }

  public String label(String key) {
    return metadata().path("labels").path(key).asText();
  }

  public boolean hasAnnotation(String key) {
    return metadata().path("annotations").has(key);
  }

  /** The name for messages, for example {@code Deployment shop/web}. */
  public String title() {
    return kind() + " " + path();
  }

  /** The name with its namespace, for example {@code shop/web}. */
  public String path() {
    return namespace().isEmpty() ? name() : namespace() + "/" + name();
  }

  public List<JsonNode> owners() {
    List<JsonNode> owners = new ArrayList<>();
    metadata().path("ownerReferences").forEach(owners::add);
    return owners;
  }

  /** The owner that replaces this object if it is deleted. */
  public Optional<JsonNode> controller() {
    return owners().stream().filter(owner -> owner.path("controller").asBoolean()).findFirst();
  }

  public boolean is(String wanted) {
    return kind().equals(wanted);
  }

  public ApiObject copy() {
    return new ApiObject(json.deepCopy());
  }

  /** A new object without fields. */
  public static ApiObject empty(String apiVersion, String kind) {
    return new ApiObject(JSON.createObjectNode().put("apiVersion", apiVersion).put("kind", kind));
  }
}
