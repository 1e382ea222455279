package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.model.Subnet;
import dev.firedrill.model.Version;
import dev.firedrill.release.ComponentSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The ClusterConfiguration that kubeadm stores in the ConfigMap kubeadm-config. A change keeps the
 * version in which it is written.
 */
final class StoredConfiguration {

  static final YAMLMapper YAML =
      YAMLMapper.builder()
          .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
          .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
          .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
          .build();

  private static final Map<String, String> PROGRAMS =
      new TreeMap<>(
          Map.of(
              "etcd", "/etcd/local",
              "kube-apiserver", "/apiServer",
              "kube-controller-manager", "/controllerManager",
              "kube-scheduler", "/scheduler"));

  private final ObjectNode document;

  private StoredConfiguration(ObjectNode document) {
    this.document = document;
  }

  static StoredConfiguration parse(String yaml) {
    try {
      if (YAML.readTree(yaml) instanceof ObjectNode document) {
        return new StoredConfiguration(document);
      }
    } catch (JsonProcessingException e) {
      // Handled like a document that is no mapping.
    }
    throw new UnexpectedContent(
        "the ConfigMap kubeadm-config",
        "a ClusterConfiguration in YAML",
        yaml,
        "restore it with \"kubeadm init phase upload-config kubeadm\"");
  }

  /** The Kubernetes version of a control plane node that joins; empty if it is missing. */
  Optional<Version> kubernetesVersion() {
    return text("/kubernetesVersion").map(Version::parse);
  }

  /** Changes the Kubernetes version. */
  StoredConfiguration withKubernetesVersion(Version version) {
    document.put("kubernetesVersion", version.toString());
    return this;
  }

  /** The data folder of etcd members; empty if etcd is external. */
  Optional<String> etcdData() {
    return document.path("etcd").has("external")
        ? Optional.empty()
        : Optional.of(document.at("/etcd/local/dataDir").asText(NodeFiles.DEFAULT_DATA));
  }

  /** The value at a JSON pointer; empty if it is missing or blank. */
  Optional<String> text(String pointer) {
    return Optional.of(document.at(pointer).asText()).filter(text -> !text.isBlank());
  }

  /** The values of a flag in {@code extraArgs}. Since v1beta4, a flag can have several. */
  List<String> arguments(String program, String flag) {
    JsonNode arguments = document.at(PROGRAMS.get(program) + "/extraArgs");
    return arguments.has(flag)
        ? List.of(arguments.get(flag).asText())
        : arguments
            .valueStream()
            .filter(each -> each.path("name").asText().equals(flag))
            .map(each -> each.path("value").asText())
            .toList();
  }

  /** The client URLs of external etcd; empty if kubeadm manages etcd. */
  List<String> externalEtcd() {
    List<String> endpoints = new ArrayList<>();
    document.at("/etcd/external/endpoints").forEach(each -> endpoints.add(each.asText()));
    return endpoints;
  }

  /** True if kubeadm must not install kube-proxy. */
  boolean disablesProxy() {
    return document.at("/proxy/disabled").asBoolean();
  }

  /** True if kubeadm must not install CoreDNS. */
  boolean disablesDns() {
    return document.at("/dns/disabled").asBoolean();
  }

  /** The address of the Service kube-dns, the tenth of the subnet; empty if there is no subnet. */
  Optional<String> dnsAddress() {
    return text("/networking/serviceSubnet")
        .map(each -> Subnet.parseStack(each).get(0).address(10));
  }

  /** Adds an argument of the API server, or changes it. */
  StoredConfiguration withApiServerArgument(String name, String value) {
    return withArgument("kube-apiserver", name, value);
  }

  /** Adds an item of {@code extraVolumes}, or replaces the one with this name. */
  StoredConfiguration withVolume(String program, ObjectNode volume) {
    ArrayNode volumes = document.withArray(PROGRAMS.get(program) + "/extraVolumes");
    volumes.removeIf(each -> each.path("name").equals(volume.path("name")));
    volumes.add(volume);
    return this;
  }

  StoredConfiguration withArgument(String program, String name, String value) {
    ObjectNode component = document.withObject(PROGRAMS.get(program));
    JsonNode arguments = component.path("extraArgs");
    if (arguments.isMissingNode()) {
      arguments =
          KubeadmConfiguration.hasMaps(document.path("apiVersion").asText())
              ? component.putObject("extraArgs")
              : component.putArray("extraArgs");
    }
    if (arguments instanceof ArrayNode list) {
      list.removeIf(each -> each.path("name").asText().equals(name));
      list.addObject().put("name", name).put("value", value);
    } else {
      ((ObjectNode) arguments).put(name, value);
    }
    return this;
  }

  /** The version in which it is written, for example {@code v1beta4}. */
  String version() {
    String version = document.path("apiVersion").asText();
    return version.substring(version.indexOf('/') + 1);
  }

  /** The arguments of the control plane components, which kubeadm writes into new manifests. */
  List<ComponentSettings> settings() {
    List<ComponentSettings> found = new ArrayList<>();
    PROGRAMS.forEach(
        (program, pointer) -> {
          Map<String, String> values = new HashMap<>();
          JsonNode arguments = document.at(pointer + "/extraArgs");
          if (arguments instanceof ArrayNode list) {
            list.forEach(
                each -> values.put(each.path("name").asText(), each.path("value").asText()));
          } else {
            arguments
                .properties()
                .forEach(each -> values.put(each.getKey(), each.getValue().asText()));
          }
          found.add(new ComponentSettings(program, "the ConfigMap kubeadm-config", values));
        });
    return found;
  }

  String yaml() {
    return yaml(document);
  }

  static String yaml(JsonNode document) {
    try {
      return YAML.writeValueAsString(document);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a YAML tree cannot be written", e);
    }
  }

  /** The names in {@code extraEnvs} of a component. */
  List<String> variables(String program) {
    return document.at(PROGRAMS.get(program)).path("extraEnvs").findValuesAsText("name");
  }

  /** The {@code extraVolumes} of a component: the path on the node by the path in the container. */
  Map<String, String> volumes(String program) {
    Map<String, String> volumes = new TreeMap<>();
    document
        .at(PROGRAMS.get(program) + "/extraVolumes")
        .forEach(
            each -> volumes.put(each.path("mountPath").asText(), each.path("hostPath").asText()));
    return volumes;
  }
}
