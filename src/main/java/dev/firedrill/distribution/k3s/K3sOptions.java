package dev.firedrill.distribution.k3s;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SystemdUnit;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options with which k3s starts on a machine, as in "Configuration Options" of the k3s
 * documentation. The command line of the service overrides the configuration files, and these
 * override the environment. The flags of components from the files and the command line add up.
 */
final class K3sOptions {

  /** The option with the address of a server to join. */
  static final String SERVER = "server";

  private static final YAMLMapper YAML = new YAMLMapper();

  private static final String CONFIG = "config";

  private static final Map<String, String> VARIABLES =
      Map.of(
          CONFIG,
          "_CONFIG_FILE",
          "data-dir",
          "_DATA_DIR",
          "datastore-endpoint",
          "_DATASTORE_ENDPOINT",
          "node-name",
          "_NODE_NAME",
          "token-file",
          "_TOKEN_FILE",
          "agent-token-file",
          "_AGENT_TOKEN_FILE",
          "resolv-conf",
          "_RESOLV_CONF",
          "vpn-auth-file",
          "_VPN_AUTH_FILE",
          SERVER,
          "_URL");

  private static final Map<String, String> SHORT =
      Map.of("c", CONFIG, "d", "data-dir", "s", SERVER, "t", "token");

  private final Flavor flavor;
  private final NodeShell node;
  private final SystemdUnit unit;
  private final List<String> sources;
  private final Map<String, Option> options = new TreeMap<>();

  private record Option(List<String> values, String source) {
    Option with(Option later) {
      return new Option(
          Stream.concat(values.stream(), later.values.stream()).toList(),
          source + ", " + later.source);
    }
  }

  /**
   * Reads the options.
   *
   * @throws UnexpectedContent if a configuration file is not YAML
   */
  K3sOptions(Flavor flavor, NodeShell node, String service) {
    this.flavor = flavor;
    this.node = node;
    this.unit = SystemdUnit.on(node, service);
    this.sources = new ArrayList<>(unit.files());
    String source = "the service " + service;
    VARIABLES.forEach(
        (name, variable) ->
            Optional.ofNullable(unit.environment().get(flavor.name() + variable))
                .ifPresent(value -> options.put(name, new Option(List.of(value), source))));
    Map<String, Option> arguments = arguments(unit.command(), source);
    // The command line can name the configuration file.
    Optional.ofNullable(arguments.get(CONFIG)).ifPresent(file -> options.put(CONFIG, file));
    String config = value(CONFIG).orElse(flavor.config());
    read(config);
    RequiredCommand.list(node, config + ".d", ".*\\.ya?ml").forEach(this::read);
    arguments.forEach(
        (name, option) ->
            options.merge(
                name,
                option,
                (earlier, later) ->
                    name.endsWith(K3sConfiguration.FLAGS) ? earlier.with(later) : later));
  }

  private static Map<String, Option> arguments(List<String> words, String source) {
    Map<String, Option> found = new TreeMap<>();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).startsWith("-")) {
        String[] pair = words.get(i).replaceFirst("^--?", "").split("=", 2);
        boolean followed =
            i + 1 < words.size()
                && (pair[0].endsWith(K3sConfiguration.FLAGS) || !words.get(i + 1).startsWith("-"));
        String value = pair.length == 2 ? pair[1] : followed ? words.get(++i) : "true";
        found
            .computeIfAbsent(
                SHORT.getOrDefault(pair[0], pair[0]), name -> new Option(new ArrayList<>(), source))
            .values()
            .add(value);
      }
    }
    return found;
  }

  private void read(String file) {
    Optional<byte[]> content = RequiredCommand.readIfPresent(node, file);
    if (content.isEmpty()) {
      return;
    }
    sources.add(file);
    try {
      YAML.readTree(content.get())
          .properties()
          .forEach(each -> put(each.getKey(), each.getValue(), file));
    } catch (IOException e) {
      throw UnexpectedContent.on(
          node.node(),
          file,
          "YAML",
          "another content",
          "repair it: " + flavor + " cannot start with it");
    }
  }

  /** A key that ends with a plus sign adds to the values of earlier files. */
  private void put(String key, JsonNode written, String file) {
    String name = key.replaceFirst("\\+$", "");
    List<String> values = new ArrayList<>(name.equals(key) ? List.of() : values(name));
    String source = values.isEmpty() ? file : options.get(name).source() + ", " + file;
    (written.isArray() ? written : List.of(written)).forEach(each -> values.add(each.asText("")));
    options.put(name, new Option(values, source));
  }

  private List<String> values(String name) {
    return Optional.ofNullable(options.get(name)).map(Option::values).orElse(List.of());
  }

  /** The last value of an option. */
  Optional<String> value(String name) {
    return values(name).stream()
        .reduce((earlier, later) -> later)
        .filter(value -> !value.isEmpty());
  }

  /** The token in the settings. A token file overrides the option. */
  Optional<String> token() {
    return value("token-file")
        .flatMap(file -> RequiredCommand.readIfPresent(node, file))
        .map(content -> new String(content, StandardCharsets.UTF_8))
        .or(() -> value("token"))
        .or(() -> Optional.ofNullable(unit.environment().get(flavor.name() + "_TOKEN")))
        .filter(token -> !token.isBlank());
  }

  /** The files that contain the options. */
  List<String> sources() {
    return List.copyOf(sources);
  }

  /** The paths in the options and in the flags of components, except those that k3s writes. */
  Stream<String> named() {
    return Stream.concat(
            options.entrySet().stream()
                .flatMap(
                    each ->
                        each.getValue().values().stream()
                            .map(value -> Map.entry(each.getKey(), value))),
            settings().stream().flatMap(each -> each.values().entrySet().stream()))
        .filter(
            each ->
                !each.getKey()
                    .matches("(.*-)?log(-path|-file)?|write-kubeconfig|cluster-reset-restore-path"))
        .flatMap(each -> paths(each.getValue()));
  }

  /** The file with the settings of registries; empty if it does not exist. */
  Optional<String> registries() {
    return Optional.of(value("private-registry").orElse(flavor.etc() + "/registries.yaml"))
        .filter(file -> RequiredCommand.isFile(node, file));
  }

  /** The files that k3s reads at its start. An agent ignores the options of servers. */
  Stream<String> inputs(NodeRole role) {
    boolean server = role == NodeRole.CONTROL_PLANE;
    Stream<String> own =
        Stream.of(
                "token-file",
                "flannel-conf",
                "flannel-cni-conf",
                "resolv-conf",
                "vpn-auth-file",
                "agent-token-file",
                "etcd-s3-endpoint-ca")
            .filter(name -> server || !name.matches("(agent|etcd)-.*"))
            .flatMap(name -> value(name).stream());
    Stream<String> ofComponents =
        settings().stream()
            .filter(each -> server || each.program().matches("kubelet|kube-proxy"))
            .flatMap(each -> each.values().entrySet().stream())
            .filter(flag -> ReferencedFiles.isInput(flag.getKey()))
            .flatMap(flag -> ReferencedFiles.inFlag(flag, server ? files().server() : "/"));
    return Stream.of(own, ofComponents, registries().stream())
        .flatMap(each -> each)
        .flatMap(K3sOptions::paths)
        .distinct()
        .sorted();
  }

  /** The absolute paths in a flag of the components of a server. */
  Stream<String> pathsIn(String flag) {
    return settings().stream()
        .flatMap(each -> Stream.ofNullable(each.values().get(flag)))
        .flatMap(value -> ReferencedFiles.inFlag(Map.entry(flag, value), files().server()));
  }

  private static Stream<String> paths(String value) {
    return Stream.of(value.split("[,:]")).filter(path -> path.matches("/[^/].*"));
  }

  /** The paths that follow from the options. */
  K3sFiles files() {
    return new K3sFiles(
        flavor,
        unit.command().stream()
            .filter(word -> word.endsWith("/" + flavor))
            .findFirst()
            .orElse("/usr/local/bin/" + flavor),
        value("data-dir").map(folder -> folder.replaceFirst("/+$", "")).orElse(flavor.data()));
  }

  /** The additional flags of the components of Kubernetes. */
  List<ComponentSettings> settings() {
    List<ComponentSettings> found = new ArrayList<>();
    options.forEach(
        (name, option) -> {
          if (name.endsWith(K3sConfiguration.FLAGS)) {
            String component = name.substring(0, name.length() - K3sConfiguration.FLAGS.length());
            found.add(
                new ComponentSettings(
                    component, option.source() + " on node " + node.node(), flags(option)));
          }
        });
    return found;
  }

  private static Map<String, String> flags(Option option) {
    Map<String, String> flags = new HashMap<>();
    for (String flag : option.values()) {
      String[] pair = flag.replaceFirst("^--", "").split("=", 2);
      flags.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    return flags;
  }

  /** All options except the server to join, as one configuration file; empty without options. */
  String alone() {
    return options.keySet().stream()
        .filter(name -> !name.equals(SERVER) && !name.equals(CONFIG))
        .map(
            name -> {
              JsonNode values = YAML.valueToTree(values(name));
              return name + ": " + (values.size() == 1 ? values.get(0) : values) + "\n";
            })
        .collect(Collectors.joining());
  }

  /** The environment of the service for {@link #alone}, as a file for systemd. */
  String environmentAlone() {
    Map<String, String> environment = new TreeMap<>(unit.environment());
    VARIABLES.values().forEach(variable -> environment.remove(flavor.name() + variable));
    return environment.entrySet().stream()
        .map(each -> "%s='%s'\n".formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining());
  }
}
