package dev.firedrill.scenario;

import dev.firedrill.history.Observation.Phase;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads one step or fault outside a file, for example {@code drain: {node: worker-1}}.
 *
 * @param library the steps and shared lists
 * @param topology the cluster
 * @param version the value of {@code $version}, and of {@code to} if the step names none
 * @param notApplicable what the cluster does not support, each with the reason
 */
public record StepLine(
    ScenarioLibrary library,
    Topology topology,
    Version version,
    Map<String, String> notApplicable) {

  private static final Path SOURCE = Path.of("step");

  /**
   * Returns the step, or the steps of a shared list or of a {@code for-each}.
   *
   * @throws IllegalArgumentException with all problems of the text
   */
  public List<PlannedStep> steps(String text, Phase phase) {
    return read(
        text,
        item -> {
          Scope.Given given = new Scope.Given(version.toString(), item);
          List<PlannedStep> steps = new ArrayList<>();
          for (StepReader.StepCall call :
              new StepReader(library, new NodeSelector(topology))
                  .read(List.of(item), Scope.top(Map.of("version", given, "to", given)))) {
            requireSupport(
                ScenarioDraft.keywordsOf(call.definition().name(), call.written()), item);
            steps.add(
                PlannedStep.of(
                    steps.size() + 1, phase, call.definition(), call.arguments(), call.written()));
          }
          return Optional.of(steps);
        });
  }

  /**
   * Returns the fault.
   *
   * @throws IllegalArgumentException with all problems of the text
   */
  public PlannedFault fault(String text) {
    return read(
        text,
        item ->
            new FaultReader(topology, library.dialect(), keywords -> requireSupport(keywords, item))
                .read(item));
  }

  /** Returns the text that {@link #steps} reads as this step. */
  public static String text(PlannedStep step) {
    StringJoiner arguments = new StringJoiner(", ", ": {", "}").setEmptyValue("");
    step.written()
        .forEach(
            (name, written) -> {
              Object value = step.arguments().values().get(name);
              String plain =
                  written.matches("[\\w.+-]+") ? written : "'" + written.replace("'", "''") + "'";
              arguments.add(name + ": " + (value instanceof List ? value : plain));
            });
    return step.definition().name() + arguments;
  }

  private void requireSupport(Collection<String> keywords, YamlValue item) {
    keywords.stream()
        .filter(notApplicable::containsKey)
        .forEach(
            keyword ->
                item.wrong(
                    keyword + " is not applicable to this cluster: " + notApplicable.get(keyword)));
  }

  private static <T> T read(String text, Function<YamlValue, Optional<T>> reader) {
    Set<Problem> problems = new LinkedHashSet<>();
    return YamlFile.compose(SOURCE, text, problems)
        .flatMap(reader)
        .filter(found -> problems.isEmpty())
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "cannot read \"%s\": %s"
                        .formatted(
                            text,
                            problems.stream()
                                .map(Problem::text)
                                .collect(Collectors.joining("; ")))));
  }
}
