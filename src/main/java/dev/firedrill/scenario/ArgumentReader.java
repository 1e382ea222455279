package dev.firedrill.scenario;

import dev.firedrill.model.Arguments;
import dev.firedrill.model.DnsLabel;
import dev.firedrill.model.GoDuration;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Parameter;
import dev.firedrill.model.ParameterType;
import dev.firedrill.scenario.Scope.Given;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the arguments of a step or a fault with the types of its parameters. */
final class ArgumentReader {

  private final NodeSelector nodes;
  private final ReleaseNames releases;

  ArgumentReader(NodeSelector nodes, ReleaseNames releases) {
    this.nodes = nodes;
    this.releases = releases;
  }

  /**
   * The arguments; empty if one is invalid or missing.
   *
   * @param whose the step or fault, for messages
   */
  Optional<Parsed> read(String whose, List<Parameter> parameters, YamlMapping fields, Scope scope) {
    Map<String, Object> values = new HashMap<>();
    Map<String, String> written = new TreeMap<>();
    boolean complete = true;
    for (Parameter parameter : parameters) {
      Optional<YamlValue> given = fields.find(parameter.name());
      if (given.isPresent()) {
        Optional<Object> value = value(given.get(), parameter, scope);
        value.ifPresent(
            found -> keep(parameter.name(), found, given.get(), scope, values, written));
        complete &= value.isPresent();
      } else if (parameter.type() == ParameterType.NODE && scope.node() != null) {
        values.put(parameter.name(), scope.node());
        written.put(parameter.name(), scope.node().value());
      } else if (scope.inherited(parameter.name()).isPresent()) {
        Given inherited = scope.inherited(parameter.name()).orElseThrow();
        Optional<Object> value =
            inherited.source().converted(inherited.text(), text -> parse(text, parameter.type()));
        value.ifPresent(found -> values.put(parameter.name(), found));
        written.put(parameter.name(), inherited.text());
        complete &= value.isPresent();
      } else if (parameter.required()) {
        fields.owner().wrong(missing(whose, parameter));
        complete = false;
      }
    }
    fields.rejectOthers();
    return complete ? Optional.of(new Parsed(new Arguments(values), written)) : Optional.empty();
  }

  private static void keep(
      String name,
      Object value,
      YamlValue given,
      Scope scope,
      Map<String, Object> values,
      Map<String, String> written) {
    values.put(name, value);
    boolean readable = value instanceof Record || value instanceof List;
    written.put(
        name, readable ? value.toString() : scope.resolve(given).map(Given::text).orElse(""));
  }

  private static String missing(String whose, Parameter parameter) {
    return "%s needs \"%s\" (a %s)".formatted(whose, parameter.name(), word(parameter.type()));
  }

  private Optional<Object> value(YamlValue item, Parameter parameter, Scope scope) {
    ParameterType type = parameter.type();
    if (type == ParameterType.NODES || type == ParameterType.CONNECTION) {
      List<NodeName> several =
          type == ParameterType.NODES ? nodes.nodes(item) : nodes.connection(item);
      return several.isEmpty() ? Optional.empty() : Optional.of(several);
    }
    return scope.read(
        item,
        text -> {
          if (!parameter.choices().isEmpty() && !parameter.choices().contains(text)) {
            throw new IllegalArgumentException(
                "expected one of %s, found \"%s\"".formatted(parameter.choices(), text));
          }
          return type == ParameterType.FILE
              ? content(item.file().toAbsolutePath().resolveSibling(text).normalize())
              : parse(text, type);
        });
  }

  private static String content(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new IllegalArgumentException("there is no readable file " + file, e);
    }
  }

  private Object parse(String text, ParameterType type) {
    return switch (type) {
      case NODE -> nodes.node(text);
      case CONTROL_PLANE -> nodes.controlPlane(text);
      case NODES, CONNECTION -> throw new IllegalStateException("a list is not a text");
      case VERSION -> releases.named(text);
      case DURATION -> GoDuration.parse(text);
      case FLAG -> flag(text);
      case COUNT -> Counts.parse(text);
      case NAMESPACE -> namespace(text);
      case TEXT, FILE -> text;
    };
  }

  private static Boolean flag(String text) {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException("\"" + text + "\" is neither true nor false");
    };
  }

  private static String namespace(String text) {
    if (!DnsLabel.is(text)) {
      throw new IllegalArgumentException(
          "\"%s\" is not a namespace; expected at most 63 lower-case letters, digits and hyphens"
              .formatted(text));
    }
    return text;
  }

  private static String word(ParameterType type) {
    return switch (type) {
      case NODE -> "node";
      case CONTROL_PLANE -> "control plane node";
      case CONNECTION -> "list of two hosts";
      case NODES -> "group or list of nodes";
      case VERSION -> "version such as v1.30.4 or $version";
      case DURATION -> "length of time such as 90s";
      case FLAG -> "flag, true or false";
      case COUNT -> "whole number";
      case NAMESPACE -> "namespace";
      case TEXT -> "text";
      case FILE -> "file beside the scenario";
    };
  }

  /**
   * Valid arguments of a step or fault.
   *
   * @param arguments the arguments with the types of the parameters
   * @param written the arguments as texts
   */
  record Parsed(Arguments arguments, Map<String, String> written) {}
}
