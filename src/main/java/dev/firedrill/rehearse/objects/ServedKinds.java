package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.review.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The kinds that an API server serves, in each of their versions. */
public final class ServedKinds {

  public static final ObjectMapper JSON = new ObjectMapper();

  /**
   * A kind in one version of the API.
   *
   * @param apiVersion group and version
   * @param kind the kind
   * @param resource its name in paths, for example {@code deployments}
   * @param namespaced true if its objects are in namespaces
   * @param verbs what a client can do
   * @param hasStatus true if the status is written separately
   */
  public record Served(
      String apiVersion,
      String kind,
      String resource,
      boolean namespaced,
      Set<String> verbs,
      boolean hasStatus) {

    /** The name for messages, for example {@code deployments (apps/v1)}. */
    public String title() {
      return "%s (%s)".formatted(resource, apiVersion);
    }

    private String root() {
      return apiVersion.contains("/") ? "/apis/" + apiVersion : "/api/" + apiVersion;
    }

    /** The same in all versions of the kind. */
    public String groupKind() {
      return ApiObject.groupOf(apiVersion) + " " + kind;
    }

    /** The path of all objects in the cluster. */
    public String all() {
      return root() + "/" + resource;
    }

    /** The path of the objects in one namespace. */
    public String in(String namespace) {
      return namespaced ? root() + "/namespaces/" + namespace + "/" + resource : all();
    }
  }

  private final Map<String, Served> served;
  private final List<Unread> unavailable;

  private ServedKinds(Map<String, Served> served, List<Unread> unavailable) {
    this.served = served;
    this.unavailable = unavailable;
  }

  /** Asks the API server for its groups, and for the kinds of each. */
  public static ServedKinds read(KubernetesClient client) {
    Map<String, Served> served = new LinkedHashMap<>();
    List<Unread> unavailable = new ArrayList<>();
    List<String> versions = new ArrayList<>(List.of("v1"));
    for (JsonNode group : get(client, "/apis").path("groups")) {
      String preferred = group.path("preferredVersion").path("groupVersion").asText();
      versions.add(preferred);
      group
          .path("versions")
          .forEach(
              version -> {
                if (!version.path("groupVersion").asText().equals(preferred)) {
                  versions.add(version.path("groupVersion").asText());
                }
              });
    }
    for (String version : versions) {
      try {
        kinds(get(client, version.contains("/") ? "/apis/" + version : "/api/" + version), version)
            .forEach(kind -> served.put(version + " " + kind.kind(), kind));
      } catch (KubernetesClientException noAnswer) {
        unavailable.add(ClusterReader.unread(version, noAnswer, Unread.Cause.API_UNAVAILABLE));
      }
    }
    return new ServedKinds(served, unavailable);
  }

  private static List<Served> kinds(JsonNode list, String version) {
    Set<String> withStatus = new HashSet<>();
    list.path("resources")
        .forEach(
            resource -> {
              String name = resource.path("name").asText();
              if (name.endsWith("/status")) {
                withStatus.add(name.substring(0, name.indexOf('/')));
              }
            });
    List<Served> kinds = new ArrayList<>();
    for (JsonNode resource : list.path("resources")) {
      String name = resource.path("name").asText();
      if (!name.contains("/")) {
        Set<String> verbs = new HashSet<>();
        resource.path("verbs").forEach(verb -> verbs.add(verb.asText()));
        kinds.add(
            new Served(
                version,
                resource.path("kind").asText(),
                name,
                resource.path("namespaced").asBoolean(),
                verbs,
                withStatus.contains(name)));
      }
    }
    return kinds;
  }

  /** The kind in the version in which an object is written. */
  public Optional<Served> of(ApiObject object) {
    return Optional.ofNullable(served.get(object.apiVersion() + " " + object.kind()));
  }

  public boolean serves(String apiVersion) {
    return served.keySet().stream().anyMatch(key -> key.startsWith(apiVersion + " "));
  }

  /** All kinds, the preferred version of a group first. */
  public List<Served> all() {
    return List.copyOf(served.values());
  }

  /** Each kind once, in the preferred version of its group. */
  public List<Served> preferred() {
    Map<String, Served> kinds = new LinkedHashMap<>();
    for (Served kind : served.values()) {
      kinds.putIfAbsent(kind.groupKind(), kind);
    }
    return List.copyOf(kinds.values());
  }

  /** The groups that do not answer, with the reasons. */
  public List<Unread> unavailable() {
    return unavailable;
  }

  /** Returns the answer of the API to a GET request. */
  public static JsonNode get(KubernetesClient client, String path) {
    return parse(String.valueOf(client.raw(path)));
  }

  public static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the API server answered without JSON: " + json, e);
    }
  }
}
