package dev.firedrill.distribution;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The configuration file of a component, for example a KubeletConfiguration. */
public final class ConfigurationFile {

  private static final YAMLMapper YAML = new YAMLMapper();
  private static final String GATES = "featureGates";

  private ConfigurationFile() {}

  /** The values at the top level, and the feature gates. */
  public static ComponentSettings settings(String program, String place, String yaml) {
    Map<String, String> values = new HashMap<>();
    Map<String, String> gates = new HashMap<>();
    JsonNode document = parse(program, place, yaml);
    document.properties().stream()
        .filter(entry -> !entry.getValue().isObject())
        .forEach(entry -> values.put(entry.getKey(), entry.getValue().asText()));
    document.path(GATES).properties().forEach(e -> gates.put(e.getKey(), e.getValue().asText()));
    return new ComponentSettings(program, place, values, gates);
  }

  /**
   * The document.
   *
   * @throws UnexpectedContent if it is not YAML
   */
  public static JsonNode parse(String program, String place, String yaml) {
    try {
      return YAML.readTree(yaml);
    } catch (JsonProcessingException e) {
      throw new UnexpectedContent(
          place, "YAML", "another content", "repair it: " + program + " cannot start with it");
    }
  }

  /** The settings in the files that the flags {@code config} and {@code config-dir} name. */
  public static Stream<ComponentSettings> namedBy(
      String program, Map<String, String> flags, NodeShell node) {
    return files(flags, node)
        .map(
            file ->
                settings(
                    program,
                    file + " on node " + node.node(),
                    new String(node.read(file), StandardCharsets.UTF_8)));
  }

  /** The existing files that the flags {@code config} and {@code config-dir} name. */
  public static Stream<String> files(Map<String, String> flags, NodeShell node) {
    return Stream.concat(
            Stream.ofNullable(flags.get("config")),
            Stream.ofNullable(flags.get("config-dir"))
                .filter(folder -> !folder.isEmpty())
                .flatMap(folder -> RequiredCommand.list(node, folder, ".*\\.conf")))
        .filter(file -> RequiredCommand.isFile(node, file));
  }
}
