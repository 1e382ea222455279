package dev.firedrill.scenario;

import dev.firedrill.fault.Fault;
import dev.firedrill.fault.FaultDefinition;
import dev.firedrill.fault.FaultVocabulary;
import dev.firedrill.model.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads faults, for the keys {@code fault} and {@code schedule}. A fault is a name, or a name with
 * arguments.
 */
final class FaultReader {

  private final ArgumentReader arguments;
  private final @Nullable Topology topology;
  private final DistributionOverrides distribution;
  private final Consumer<List<String>> keywords;

  /**
   * Reads faults of one file.
   *
   * @param topology the cluster, or null if its file is invalid
   * @param keywords receives the keywords of each fault
   */
  FaultReader(
      @Nullable Topology topology,
      DistributionOverrides distribution,
      Consumer<List<String>> keywords) {
    this.arguments = new ArgumentReader(new NodeSelector(topology), distribution.releases());
    this.topology = topology;
    this.distribution = distribution;
    this.keywords = keywords;
  }

  /** One fault, or a list of faults that occur together; empty if there is a problem. */
  Optional<PlannedFault> read(YamlValue item) {
    if (!item.isList()) {
      return one(item, others -> {});
    }
    List<YamlValue> items = item.items();
    List<PlannedFault> faults =
        items.stream().map(each -> one(each, others -> {})).flatMap(Optional::stream).toList();
    if (items.isEmpty()) {
      item.wrong("names no fault");
    }
    return items.isEmpty() || faults.size() < items.size()
        ? Optional.empty()
        : Optional.of(PlannedFault.together(faults));
  }

  /**
   * One fault; empty if there is a problem.
   *
   * @param others reads the keys beside the arguments, before unknown keys are refused
   */
  Optional<PlannedFault> one(YamlValue item, Consumer<YamlMapping> others) {
    if (item.isText()) {
      return item.text().flatMap(name -> named(name, item, YamlMapping.none(item), others));
    }
    Optional<YamlMapping> fields = item.fields();
    if (fields.isEmpty() || fields.get().names().size() != 1) {
      fields.ifPresent(some -> item.wrong("expected one fault, found " + some.names()));
      return Optional.empty();
    }
    String name = fields.get().names().get(0);
    return fields
        .get()
        .find(name)
        .flatMap(value -> value.fields().flatMap(given -> named(name, value, given, others)));
  }

  private Optional<PlannedFault> named(
      String name, YamlValue item, YamlMapping fields, Consumer<YamlMapping> others) {
    Optional<FaultDefinition> definition = FaultVocabulary.find(name);
    if (definition.isEmpty()) {
      item.wrong(
          "unknown fault \"%s\"%s".formatted(name, Suggestion.hint(name, FaultVocabulary.names())));
      return Optional.empty();
    }
    others.accept(fields);
    FaultDefinition found = definition.get();
    keywords.accept(List.of(found.name()));
    return arguments
        .read("fault \"" + name + "\"", found.parameters(), fields, Scope.top(Map.of()))
        .map(
            given -> {
              keywords.accept(ScenarioDraft.keywordsOf(found.name(), given.written()));
              return new PlannedFault(found, given.arguments(), given.written());
            })
        .filter(planned -> isPossible(planned, item));
  }

  /** Finds invalid arguments now and not when the fault is injected. */
  private boolean isPossible(PlannedFault planned, YamlValue item) {
    try {
      Fault fault = planned.fault();
      List<String> problems = new ArrayList<>(distribution.faultProblems().apply(fault));
      if (topology != null) {
        problems.addAll(fault.problems(topology));
      }
      problems.forEach(item::wrong);
      return problems.isEmpty();
    } catch (IllegalArgumentException invalid) {
      item.wrong(String.valueOf(invalid.getMessage()));
      return false;
    }
  }
}
