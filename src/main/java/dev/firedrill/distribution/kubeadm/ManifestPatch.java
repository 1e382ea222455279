package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The fields that an operator gave a static pod, as a patch for {@code kubeadm upgrade --patches}
 * ("Customizing components with the kubeadm API"). Flags and their volumes belong in
 * kubeadm-config, except for a flag with an address of the node.
 */
final class ManifestPatch {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, String> OWN_CPU =
      Map.of("kube-apiserver", "250m", "kube-controller-manager", "200m");
  private static final Set<String> OWN_PATHS =
      Set.of(
          "/livez",
          "/readyz",
          "/healthz",
          "/health?exclude=NOSPACE&serializable=true",
          "/health?serializable=false");
  private static final List<String> TIMINGS =
      List.of("initialDelaySeconds", "timeoutSeconds", "failureThreshold", "periodSeconds");
  private static final Map<String, List<Integer>> OWN_TIMINGS =
      new TreeMap<>(
          Map.of(
              "livenessProbe",
              List.of(10, 15, 8, 10),
              "readinessProbe",
              List.of(0, 15, 3, 1),
              "startupProbe",
              List.of(10, 15, 24, 10)));

  private final String program;
  private final ObjectNode patch;
  private final Optional<String> listening;
  private final Set<String> fields = new TreeSet<>();

  ManifestPatch(StaticPod pod, String program, StoredConfiguration stored) {
    this.program = program;
    listening =
        ManualFlags.listening(pod, program)
            .filter(flag -> !stored.arguments(program, flag.getKey()).contains(flag.getValue()))
            .map(flag -> "--%s=%s".formatted(flag.getKey(), flag.getValue()));
    listening.ifPresent(fields::add);
    patch = JSON.<ObjectNode>valueToTree(pod.pod()).retain("metadata", "spec");
    ObjectNode metadata = patch.withObject("/metadata").retain("labels", "annotations");
    metadata.forEach(
        map ->
            map.properties()
                .removeIf(
                    each -> each.getKey().matches("component|tier|(kubeadm|firedrill)\\..*")));
    note(metadata);

    ObjectNode spec = patch.withObject("/spec");
    JsonNode containers = spec.remove("containers");
    container((ObjectNode) containers.get(0), stored);
    pod.pod().getSpec().getContainers().stream()
        .skip(1)
        .forEach(other -> fields.add("the container " + other.getName()));
    spec.remove(List.of("hostNetwork", "priority", "priorityClassName"));
    keepRemoved(spec.withObject("/securityContext"), "seccompProfile")
        .removeIf(each -> each.path("type").asText().equals("RuntimeDefault"));
    List<String> mounted =
        Stream.of(containers, spec.path("initContainers"))
            .flatMap(each -> each.findValues("volumeMounts").stream())
            .flatMap(mounts -> mounts.findValuesAsText("name").stream())
            .toList();
    spec.withArray("volumes").removeIf(each -> !mounted.contains(each.path("name").asText()));
    note(spec);
    spec.set("containers", containers);
  }

  private void container(ObjectNode main, StoredConfiguration stored) {
    JsonNode name = main.get("name");
    main.remove(List.of("name", "command", "args", "image", "imagePullPolicy"));
    // kubeadm-config has no extraVolumes for etcd.
    main.withArray("volumeMounts")
        .removeIf(
            each ->
                !program.equals(NodeFiles.ETCD)
                    || each.path("name").asText().matches(ManualFields.OWN_VOLUMES));
    main.withArray("ports").removeIf(each -> each.path("name").asText().equals("probe-port"));
    List<String> variables = stored.variables(program);
    main.withArray("env").removeIf(each -> variables.contains(each.path("name").asText()));
    ObjectNode resources = main.withObject("/resources");
    Map<String, String> own =
        Map.of(
            "cpu",
            OWN_CPU.getOrDefault(program, "100m"),
            "memory",
            program.equals("etcd") ? "100Mi" : "");
    keepRemoved(resources.withObject("/requests"), "cpu")
        .properties()
        .removeIf(each -> each.getValue().asText().equals(own.get(each.getKey())));
    resources.removeIf(JsonNode::isEmpty);
    OWN_TIMINGS.forEach(
        (kind, usual) -> {
          // Older versions of kubeadm give only the API server a readiness probe.
          if (!kind.equals("readinessProbe") && keepRemoved(main, kind).get(kind).isNull()) {
            return;
          }
          ObjectNode probe = main.withObject("/" + kind);
          for (int i = 0; i < usual.size(); i++) {
            if (probe.path(TIMINGS.get(i)).asInt() == usual.get(i)) {
              probe.remove(TIMINGS.get(i));
            }
          }
          request(probe);
        });
    note(main);
    main.set("name", name);
  }

  private void request(ObjectNode probe) {
    ObjectNode request = probe.withObject("/httpGet").retain("path", "host");
    if (OWN_PATHS.contains(request.path("path").asText())) {
      request.remove("path");
    }
    if (listening.isEmpty() || request.path("host").asText().matches("127\\.0\\.0\\.1|::1")) {
      request.remove("host");
    }
    if (Stream.of("tcpSocket", "exec", "grpc").anyMatch(probe::has)) {
      probe.putNull("httpGet");
    } else if (request.isEmpty()) {
      probe.remove("httpGet");
    }
  }

  /** In a patch, null removes a field that kubeadm writes. */
  private static ObjectNode keepRemoved(ObjectNode part, String field) {
    return part.has(field) ? part : part.putNull(field);
  }

  private void note(ObjectNode part) {
    part.removeIf(each -> each.isContainerNode() && each.isEmpty())
        .fieldNames()
        .forEachRemaining(fields::add);
  }

  /** The patches of a node that are not empty. */
  static List<ManifestPatch> on(NodeShell node, StoredConfiguration stored) {
    return stored.settings().stream()
        .map(ComponentSettings::program)
        .distinct()
        .flatMap(
            program ->
                StaticPod.find(node, program)
                    .map(pod -> new ManifestPatch(pod, program, stored))
                    .stream())
        .filter(each -> !each.fields.isEmpty())
        .toList();
  }

  /**
   * The patches by file name. A patch cannot replace one flag, so it appends it: a component uses
   * the last value.
   */
  Map<String, JsonNode> files() {
    Map<String, JsonNode> files = new TreeMap<>(Map.of(program + "+strategic.json", patch));
    listening.ifPresent(
        flag ->
            files.put(
                program + "+json.json",
                JSON.valueToTree(
                    List.of(
                        new TreeMap<>(
                            Map.of(
                                "op",
                                "add",
                                "path",
                                "/spec/containers/0/command/-",
                                "value",
                                flag))))));
    return files;
  }

  @Override
  public String toString() {
    return "%s of %s".formatted(String.join(", ", fields), program);
  }
}
