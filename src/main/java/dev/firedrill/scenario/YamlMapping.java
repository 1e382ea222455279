package dev.firedrill.scenario;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** The keys and values of a mapping. Keys that the reader did not read are unknown keys. */
public final class YamlMapping {

  private final YamlValue owner;
  private final Map<String, YamlValue> values = new LinkedHashMap<>();
  private final Set<String> asked = new LinkedHashSet<>();

  private YamlMapping(YamlValue owner) {
    this.owner = owner;
  }

  public static YamlMapping none(YamlValue owner) {
    return new YamlMapping(owner);
  }

  static YamlMapping of(YamlValue owner, MappingNode mapping) {
    YamlMapping fields = new YamlMapping(owner);
    for (NodeTuple tuple : mapping.getValue()) {
      if (tuple.getKeyNode() instanceof ScalarNode name) {
        String path = owner.key().isEmpty() ? name.getValue() : owner.key() + "." + name.getValue();
        YamlValue value = new YamlValue(owner.file(), tuple.getValueNode(), path, owner.problems());
        if (fields.values.put(name.getValue(), value) != null) {
          value.wrong("given twice");
        }
      } else {
        owner.wrong("a key has to be a text");
      }
    }
    return fields;
  }

  /** The value that contains the mapping. */
  YamlValue owner() {
    return owner;
  }

  /** All keys in the order of the file. */
  public List<String> names() {
    return List.copyOf(values.keySet());
  }

  /** The value of a key; empty if it is missing. */
  public Optional<YamlValue> find(String name) {
    asked.add(name);
    return Optional.ofNullable(values.get(name));
  }

  /** The value of a required key. If it is missing, adds a problem. */
  public Optional<YamlValue> need(String name) {
    Optional<YamlValue> value = find(name);
    if (value.isEmpty()) {
      owner.wrong("\"" + name + "\" is missing");
    }
    return value;
  }

  /** Adds a problem for each key that was not read. */
  public void rejectOthers() {
    values.forEach(
        (name, value) -> {
          if (!asked.contains(name)) {
            value.wrong("unknown key" + Suggestion.hint(name, asked));
          }
        });
  }

  /** The converted value of an optional key; the fallback if it is missing or wrong. */
  public <T> T optional(String name, Function<String, T> read, T fallback) {
    return find(name).flatMap(value -> value.as(read)).orElse(fallback);
  }

  /** The converted value of a required key; the placeholder if it is missing or wrong. */
  public <T> T required(String name, Function<String, T> read, T placeholder) {
    return need(name).flatMap(value -> value.as(read)).orElse(placeholder);
  }

  /** The items of an optional list. */
  public List<YamlValue> items(String name) {
    return find(name).map(YamlValue::items).orElse(List.of());
  }
}
