package dev.firedrill.scenario;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A value of a YAML file with its position. A method that finds a problem adds it to the problems
 * and returns an empty result, so that the file is checked to its end.
 *
 * @param key the path of the key, for example {@code machines[2].address}
 * @param problems receives all problems
 */
public record YamlValue(Path file, Node node, String key, Collection<Problem> problems) {

  /** Adds a problem with this value. */
  public void wrong(String text) {
    int line = node.getStartMark().map(mark -> mark.getLine() + 1).orElse(0);
    problems.add(new Problem(file, line, key, text));
  }

  /** True for a key without a value. */
  boolean isEmpty() {
    return node.getTag().equals(Tag.NULL);
  }

  /** True for a text, number or flag. */
  public boolean isText() {
    return node instanceof ScalarNode && !isEmpty();
  }

  /** True for a list. */
  boolean isList() {
    return node instanceof SequenceNode;
  }

  /** The text; empty if it is something else, which is a problem. */
  public Optional<String> text() {
    if (isText() && node instanceof ScalarNode scalar) {
      return Optional.of(scalar.getValue());
    }
    wrong("expected a text, found " + form());
    return Optional.empty();
  }

  /** The text of a value that {@link #isText}. */
  String scalar() {
    return ((ScalarNode) node).getValue();
  }

  /** True if this value is earlier in the same file. */
  boolean isBefore(YamlValue other) {
    return position(node.getStartMark()) < position(other.node.getStartMark());
  }

  /** The text of the file with another text in place of this value. */
  String replaced(String text, String other) {
    int start = text.offsetByCodePoints(0, position(node.getStartMark()));
    int end = text.offsetByCodePoints(0, position(node.getEndMark()));
    return text.substring(0, start) + other + text.substring(end);
  }

  private static int position(Optional<Mark> mark) {
    return mark.orElseThrow().getIndex();
  }

  /**
   * Converts the text; empty if this fails, which is a problem.
   *
   * @param read throws IllegalArgumentException with a message for the author of the file
   */
  public <T> Optional<T> as(Function<String, T> read) {
    return text().flatMap(text -> converted(text, read));
  }

  /** Converts a text that this value stands for; empty if this fails, which is a problem. */
  public <T> Optional<T> converted(String text, Function<String, T> read) {
    try {
      return Optional.of(read.apply(text));
    } catch (IllegalArgumentException e) {
      wrong(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /** The values of the list. A missing list is empty. */
  public List<YamlValue> items() {
    List<YamlValue> items = new ArrayList<>();
    if (node instanceof SequenceNode sequence) {
      for (Node value : sequence.getValue()) {
        items.add(new YamlValue(file, value, key + "[" + items.size() + "]", problems));
      }
    } else if (!isEmpty()) {
      wrong("expected a list, found " + form());
    }
    return items;
  }

  /** The keys of the mapping. A missing mapping is empty. */
  public Optional<YamlMapping> fields() {
    if (node instanceof MappingNode mapping) {
      return Optional.of(YamlMapping.of(this, mapping));
    }
    if (isEmpty()) {
      return Optional.of(YamlMapping.none(this));
    }
    wrong("expected keys with values, found " + form());
    return Optional.empty();
  }

  private String form() {
    if (isEmpty()) {
      return "nothing";
    }
    if (node instanceof ScalarNode scalar) {
      return "\"" + scalar.getValue() + "\"";
    }
    return isList() ? "a list" : "keys with values";
  }

  /** Reads keys with values, and reports the keys that the reader does not ask for. */
  public <T> Optional<T> mapping(Function<YamlMapping, T> read) {
    Optional<YamlMapping> fields = fields();
    Optional<T> value = fields.map(read);
    fields.ifPresent(YamlMapping::rejectOthers);
    return value;
  }
}
