package dev.firedrill.eks.simulated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.eks.EksValues;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The state machine of EKS for one cluster. All durations are estimates. */
final class EksService {
  /**
   * The kinds of resources, with their key in responses and the minutes that their creation takes.
   */
  enum Type {
    CLUSTER("cluster", 10),
    NODE_GROUP("nodegroup", 3),
    ADD_ON("addon", 1),
    FARGATE_PROFILE("fargateProfile", 3);

    final String key;
    private final int minutes;

    Type(String key, int minutes) {
      this.key = key;
      this.minutes = minutes;
    }

    String nameKey() {
      return this == CLUSTER ? "name" : key + "Name";
    }
  }

  record Resource(Type type, String name, ObjectNode json, Map<String, ObjectNode> updates) {
    String version() {
      return json.path(versionKey()).asText();
    }

    String versionKey() {
      return type == Type.ADD_ON ? "addonVersion" : "version";
    }

    void requireIdle() {
      if (json.path("status").asText().equals("CREATING")
          || updates.values().stream()
              .anyMatch(update -> update.path("status").asText().equals("InProgress"))) {
        throw ServiceError.inUse(
            "%s %s has a creation or an update in progress".formatted(type.key, name));
      }
    }
  }

  private static final Duration CONTROL_PLANE_UPDATE = Duration.ofMinutes(20);
  private static final Duration ADD_ON_UPDATE = Duration.ofMinutes(1);
  private static final Duration STATUS_DELAY = Duration.ofSeconds(20);

  private final Timers timers;
  private final Hazards hazards;
  private final DataPlane nodes;
  private final URI endpoint;
  private final List<Resource> resources = new ArrayList<>();
  private int updates;

  EksService(Timers timers, Hazards hazards, DataPlane nodes, URI endpoint) {
    this.timers = timers;
    this.hazards = hazards;
    this.nodes = nodes;
    this.endpoint = endpoint;
  }

  List<String> names(Type type) {
    return resources.stream().filter(each -> each.type() == type).map(Resource::name).toList();
  }

  Resource get(Type type, String name) {
    return resources.stream()
        .filter(each -> each.type() == type && each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> ServiceError.notFound(type.key + " " + name));
  }

  Resource cluster() {
    return resources.stream().findFirst().orElseThrow(() -> ServiceError.notFound("the cluster"));
  }

  ObjectNode create(Type type, ObjectNode request) {
    String name = request.path(type.nameKey()).asText();
    if (names(type).contains(name)) {
      throw ServiceError.inUse(type.key + " " + name + " already exists");
    }
    ObjectNode json =
        request
            .deepCopy()
            .put("status", "CREATING")
            .put("createdAt", timers.now().getEpochSecond());
    json.remove(List.of("clientRequestToken", "resolveConflicts"));
    if (type == Type.CLUSTER) {
      createCluster(json);
    } else {
      createPart(type, name, json);
    }
    resources.add(new Resource(type, name, json, new LinkedHashMap<>()));
    timers.after(Duration.ofMinutes(type.minutes), () -> json.put("status", "ACTIVE"));
    return json;
  }

  private void createCluster(ObjectNode json) {
    if (!resources.isEmpty()) {
      throw new ServiceError(
          400, "ResourceLimitExceededException", "only one cluster is simulated");
    }
    String version = json.put("endpoint", endpoint.toString()).path("version").asText();
    requireOffered(version, VersionCatalog.minors());
    nodes.launch(hazards.selfManagedNodes(), "", "", version);
  }

  private void createPart(Type type, String name, ObjectNode json) {
    if (!cluster().json().path("status").asText().equals("ACTIVE")) {
      throw new ServiceError(400, "InvalidRequestException", "the cluster is not ACTIVE");
    }
    String version = cluster().version();
    json.put("clusterName", cluster().name());
    if (type == Type.ADD_ON) {
      List<String> offered = VersionCatalog.offered(name, version);
      json.put(
          "addonVersion",
          requireOffered(json.path("addonVersion").asText(offered.get(0)), offered));
    } else if (type == Type.NODE_GROUP) {
      json.put("version", version)
          .put("amiType", json.path("amiType").asText("AL2023_x86_64_STANDARD"));
      nodes.launch(json.at("/scalingConfig/desiredSize").asInt(2), name, "", version);
    } else {
      nodes.launch(2, name, json.at("/selectors/0/namespace").asText(), version);
    }
  }

  ObjectNode update(Resource resource, JsonNode request) {
    cluster().requireIdle();
    resource.requireIdle();
    String to = request.path(resource.versionKey()).asText(cluster().version());
    validate(resource, to);
    ObjectNode update =
        JsonNodeFactory.instance
            .objectNode()
            .put("id", new UUID(0, ++updates).toString())
            .put("status", "InProgress")
            .put("type", resource.type() == Type.ADD_ON ? "AddonUpdate" : "VersionUpdate")
            .put("createdAt", timers.now().getEpochSecond());
    resource.updates().put(update.path("id").asText(), update);
    timers.after(
        STATUS_DELAY,
        () -> {
          if (update.path("status").asText().equals("InProgress")) {
            resource.json().put("status", "UPDATING");
          }
        });
    Runnable succeed =
        () -> {
          update.put("status", "Successful");
          resource.json().put("status", "ACTIVE").put(resource.versionKey(), to);
        };
    Duration takes = resource.type() == Type.ADD_ON ? ADD_ON_UPDATE : CONTROL_PLANE_UPDATE;
    if (resource.name().equals(hazards.failedUpdate()) && resource.updates().size() == 1) {
      timers.after(
          takes,
          () ->
              fail(
                  resource,
                  update,
                  resource.type() == Type.NODE_GROUP ? "NodeCreationFailure" : "Unknown",
                  "the new version did not become healthy"));
    } else if (resource.type() == Type.NODE_GROUP) {
      nodes.replace(
          resource.json(),
          to,
          request.path("force").asBoolean(),
          blocked ->
              blocked.ifPresentOrElse(
                  node ->
                      fail(
                          resource,
                          update,
                          "PodEvictionFailure",
                          "pods did not leave node " + node + " within 15 min"),
                  succeed));
    } else if (resource.type() == Type.CLUSTER && hazards.freeAddresses() < 5) {
      timers.after(
          takes, () -> fail(resource, update, "InsufficientFreeAddresses", "the subnets are full"));
    } else if (resource.name().equals(hazards.editedAddOn())
        && request.path("resolveConflicts").asText("NONE").equals("NONE")) {
      timers.after(
          takes,
          () ->
              fail(
                  resource, update, "ConfigurationConflict", "a field was changed in the cluster"));
    } else {
      timers.after(takes, succeed);
    }
    return update;
  }

  private void validate(Resource resource, String to) {
    String server = cluster().version();
    if (resource.type() == Type.ADD_ON) {
      requireOffered(to, VersionCatalog.offered(resource.name(), server));
      return;
    }
    int ahead =
        EksValues.minor(requireOffered(to, VersionCatalog.minors()))
            .minorsAhead(EksValues.minor(server));
    if (resource.type() == Type.CLUSTER) {
      if (ahead != 1) {
        throw ServiceError.invalid("%s is not the next minor version after %s", to, server);
      }
      resources.forEach(Resource::requireIdle);
    } else if (ahead > 0) {
      throw ServiceError.invalid(
          "a node group with %s would be newer than the control plane with %s", to, server);
    } else if (resource.json().path("amiType").asText().equals("CUSTOM")) {
      throw ServiceError.invalid("a node group with a custom AMI needs a launch template");
    }
  }

  private static void fail(Resource resource, ObjectNode update, String code, String message) {
    update
        .put("status", "Failed")
        .putArray("errors")
        .addObject()
        .put("errorCode", code)
        .put("errorMessage", message);
    resource.json().put("status", resource.type() == Type.ADD_ON ? "UPDATE_FAILED" : "ACTIVE");
  }

  private static String requireOffered(String value, List<String> offered) {
    if (!offered.contains(value)) {
      throw ServiceError.invalid("%s is not supported; supported are %s", value, offered);
    }
    return value;
  }

  List<?> insights() {
    String next = "1." + (EksValues.minor(cluster().version()).minor() + 1);
    Object status =
        Map.of(
            "status",
            hazards.insight().toUpperCase(Locale.ROOT),
            "reason",
            (hazards.insight().equals("passing") ? "no" : "a") + " client uses a removed API");
    return hazards.insight().equals("missing")
        ? List.of()
        : List.of(
            Map.of(
                "name",
                "APIs removed in " + next,
                "category",
                "UPGRADE_READINESS",
                "kubernetesVersion",
                next,
                "insightStatus",
                status));
  }
}
