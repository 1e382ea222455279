package dev.firedrill.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads a YAML file. Each value knows its line and key. */
public final class YamlFile {

  private YamlFile() {}

  /** The largest file in bytes. */
  private static final long LARGEST = 1_000_000;

  private static final int DEEPEST = 30;
  private static final String TOO_DEEP =
      "has more than %d levels, or a value that contains itself".formatted(DEEPEST);

  /** The top value of the file; empty if there is a problem. */
  public static Optional<YamlValue> read(Path file, Collection<Problem> problems) {
    return text(file, problems).flatMap(text -> compose(file, text, problems));
  }

  /** The text of the file; empty if there is a problem. */
  public static Optional<String> text(Path file, Collection<Problem> problems) {
    try {
      if (Files.size(file) > LARGEST) {
        problems.add(new Problem(file, 0, "", "is larger than 1 MB; expected a file of some kB"));
        return Optional.empty();
      }
      return Optional.of(Files.readString(file));
    } catch (NoSuchFileException e) {
      problems.add(new Problem(file, 0, "", "no such file"));
    } catch (IOException e) {
      problems.add(new Problem(file, 0, "", "cannot be read: " + e));
    }
    return Optional.empty();
  }

  /** The top value of a text that replaces the text of the file. */
  public static Optional<YamlValue> compose(Path file, String text, Collection<Problem> problems) {
    try {
      LoadSettings settings =
          LoadSettings.builder().setLabel(file.toString()).setUseMarks(true).build();
      Optional<Node> top = new Compose(settings).composeString(text);
      if (top.isEmpty()) {
        problems.add(new Problem(file, 0, "", "the file is empty"));
      }
      if (top.isPresent() && isTooDeep(List.of(top.get()), 0)) {
        problems.add(new Problem(file, 0, "", TOO_DEEP));
        return Optional.empty();
      }
      return top.map(node -> new YamlValue(file, node, "", problems));
    } catch (StackOverflowError tooDeep) {
      problems.add(new Problem(file, 0, "", TOO_DEEP));
    } catch (MarkedYamlEngineException e) {
      int line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(0);
      problems.add(new Problem(file, line, "", "is not YAML: " + e.getProblem() + HINT));
    } catch (YamlEngineException e) {
      problems.add(new Problem(file, 0, "", "is not YAML: " + e.getMessage()));
    }
    return Optional.empty();
  }

  private static final String HINT =
      ". Check the indentation, and the space after each colon, in this line and before it";

  /** True if there are too many levels below the nodes. Goes through each node once for a level. */
  private static boolean isTooDeep(Collection<Node> nodes, int level) {
    Set<Node> below = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Node node : nodes) {
      if (node instanceof SequenceNode sequence) {
        below.addAll(sequence.getValue());
      } else if (node instanceof MappingNode mapping) {
        mapping.getValue().forEach(tuple -> below.add(tuple.getValueNode()));
      }
    }
    return !below.isEmpty() && (level == DEEPEST || isTooDeep(below, level + 1));
  }
}
