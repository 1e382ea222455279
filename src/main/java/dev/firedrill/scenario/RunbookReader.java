package dev.firedrill.scenario;

import dev.firedrill.history.Observation.Phase;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.scenario.Scope.Given;
import dev.firedrill.scenario.StepReader.StepCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the steps of a scenario file: {@code before}, {@code change}, {@code recovery}, {@code
 * after}.
 */
final class RunbookReader {

  private final ScenarioLibrary library;
  private final @Nullable Topology topology;
  private final Set<String> keywords;
  private final Set<Version> versions;

  /**
   * Creates a reader.
   *
   * @param topology the cluster, or null if its file is invalid
   * @param keywords receives the names of the steps and of their arguments
   * @param versions receives the versions that the steps name
   */
  RunbookReader(
      ScenarioLibrary library,
      @Nullable Topology topology,
      Set<String> keywords,
      Set<Version> versions) {
    this.library = library;
    this.topology = topology;
    this.keywords = keywords;
    this.versions = versions;
  }

  /** An upgrade over several minor versions has the steps before and of the change in each hop. */
  List<PlannedStep> read(YamlMapping top, Journey journey, Map<String, Given> named) {
    Optional<YamlValue> fault = top.find("fault");
    Optional<YamlValue> before = top.find("before");
    Optional<YamlValue> change = top.find("change");
    List<Scope> hops = hops(journey, change, named);
    Scope scope = hops.isEmpty() ? Scope.top(named) : hops.get(0);
    List<PlannedStep> steps = new ArrayList<>();
    top.find(ClusterSetup.AGE)
        .flatMap(item -> item.as(ClusterSetup::aging))
        .ifPresent(
            step -> {
              steps.add(step);
              keywords.add(step.definition().name());
            });
    steps.addAll(steps(scope, Phase.CREATE, top.find("setup")));
    steps.addAll(steps(scope, Phase.BEFORE, before));
    ClusterSetup.check(top, library);
    // Only checked here: they run in the disasters.
    steps(scope, Phase.AFTER, top.find(ClusterSetup.AFTER));
    Optional<YamlValue> recovery = top.find("recovery");
    Optional<YamlValue> after = top.find("after");
    if (change.isPresent() == fault.isPresent()) {
      top.owner()
          .wrong(
              change.isPresent()
                  ? "expected either \"change\" or \"fault\", not both; for a fault during a change,"
                      + " write it under \"schedule\""
                  : "expected either \"change\" or \"fault\"");
    }
    if (fault.isEmpty()) {
      recovery.ifPresent(item -> item.wrong("a recovery needs a \"fault\""));
      after.ifPresent(item -> item.wrong("\"after\" needs a \"fault\""));
    }
    if (fault.isPresent() && hops.size() > 1) {
      top.find("to")
          .orElseThrow()
          .wrong(
              "with a \"fault\", the versions can be only one minor version apart, because the"
                  + " steps after the fault are no upgrade");
    }
    List<StepCall> changes = new ArrayList<>(calls(scope, Phase.CHANGE, change));
    for (Scope hop : hops.subList(Math.min(1, hops.size()), hops.size())) {
      List<StepCall> repeated = new ArrayList<>(calls(hop, Phase.CHANGE, before));
      repeated.addAll(calls(hop, Phase.CHANGE, change));
      repeated.forEach(call -> refuseOtherVersion(call, hop, top));
      changes.addAll(repeated);
    }
    steps.addAll(planned(changes, Phase.CHANGE));
    Scope end = hops.isEmpty() ? scope : hops.get(hops.size() - 1);
    steps.addAll(steps(end, Phase.RECOVERY, recovery));
    steps.addAll(steps(end, Phase.AFTER, after));
    return steps;
  }

  /** The kubelets follow in every hop if the file upgrades them outside of a shared list. */
  private List<Scope> hops(Journey journey, Optional<YamlValue> change, Map<String, Given> named) {
    List<Scope> hops = Scope.hops(journey, named);
    boolean always =
        hops.stream()
            .filter(Scope::keepsKubelets)
            .limit(1)
            .flatMap(hop -> calls(hop, Phase.CHANGE, change).stream())
            .anyMatch(call -> call.definition().name().equals("upgrade-kubelet"));
    return always ? Scope.hops(journey.withAllKubelets(), named) : hops;
  }

  private static void refuseOtherVersion(StepCall call, Scope hop, YamlMapping top) {
    Object to = call.arguments().values().get("to");
    if (to != null && !to.toString().equals(hop.parameters().get("to").text())) {
      top.find("to")
          .orElseThrow()
          .wrong(
              ("an upgrade over several minor versions runs the steps once for each of them, but"
                      + " \"%s\" always has %s; write $to there if it is no way back, or choose versions that are one"
                      + " minor version apart")
                  .formatted(call.definition().name(), to));
    }
  }

  private List<PlannedStep> steps(Scope scope, Phase phase, Optional<YamlValue> list) {
    return planned(calls(scope, phase, list), phase);
  }

  private List<StepCall> calls(Scope scope, Phase phase, Optional<YamlValue> list) {
    List<YamlValue> items = list.map(YamlValue::items).orElse(List.of());
    if (phase == Phase.CHANGE && list.isPresent() && items.isEmpty()) {
      list.get().wrong("has no steps");
    }
    return new StepReader(library, new NodeSelector(topology)).read(items, scope);
  }

  private List<PlannedStep> planned(List<StepCall> calls, Phase phase) {
    List<PlannedStep> steps = new ArrayList<>();
    for (StepCall call : calls) {
      ScenarioDraft.keywordsOf(call.definition().name(), call.written())
          .forEach(
              word -> keywords.add(phase == Phase.CREATE ? ClusterSetup.KEYWORD + word : word));
      call.arguments().values().values().stream()
          .filter(Version.class::isInstance)
          .map(Version.class::cast)
          .forEach(versions::add);
      steps.add(
          PlannedStep.of(
              steps.size() + 1, phase, call.definition(), call.arguments(), call.written()));
    }
    return steps;
  }
}
