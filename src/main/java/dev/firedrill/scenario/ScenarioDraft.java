package dev.firedrill.scenario;

import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The content of a scenario file, which may have problems. The caller can check the valid parts and
 * report all problems together.
 *
 * @param scenario the scenario, or null if there are problems
 * @param topology the cluster's machines, or null if they are invalid
 * @param versions all valid versions in the file
 * @param keywords the steps and faults in the file, each as {@code name}, {@code name.argument} and
 *     {@code name.argument.value}
 * @param problems all problems of the file and of the files that it uses
 */
public record ScenarioDraft(
    @Nullable Scenario scenario,
    @Nullable Topology topology,
    Set<Version> versions,
    List<String> keywords,
    List<Problem> problems) {

  /** Copies the collections. */
  public ScenarioDraft {
    versions = Set.copyOf(versions);
    keywords = List.copyOf(keywords);
    problems = List.copyOf(problems);
  }

  /**
   * The scenario.
   *
   * @throws InvalidFile with all problems
   */
  public Scenario require() {
    if (scenario == null) {
      throw new InvalidFile(problems);
    }
    return scenario;
  }

  /**
   * The keywords of a step or fault: {@code name}, {@code name.argument}, {@code
   * name.argument.value}.
   */
  static List<String> keywordsOf(String name, Map<String, String> written) {
    List<String> keywords = new ArrayList<>(List.of(name));
    written.forEach(
        (argument, value) ->
            Collections.addAll(
                keywords, name + "." + argument, name + "." + argument + "." + value));
    return keywords;
  }
}
