package dev.firedrill.cli.eks;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.RunOptions;
import dev.firedrill.eks.EksUpgrade;
import dev.firedrill.eks.EksValues;
import dev.firedrill.eks.run.EksRun;
import dev.firedrill.eks.run.EksScenario;
import dev.firedrill.eks.run.EksSimulation;
import dev.firedrill.model.Seed;
import dev.firedrill.model.Version;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import picocli.CommandLine.ParseResult;

/** {@code firedrill run --backend eks-simulated}. */
public record EksScenarioRun(ProjectFiles home, RunOptions options, Output output) {
  private static final Set<String> OPTIONS =
      Set.of(
          "--backend",
          "--seed",
          "--reports",
          "--sign-with",
          "--output",
          "--from",
          "--to",
          "--faults",
          "--dry-run");

  /** True for this backend, and for a scenario in {@code scenarios/eks}. */
  public boolean isFor(String scenario) {
    return options.names().equals(EksSimulation.BACKEND)
        || scenario.matches("eks/[^.]+|(.*/)?scenarios/eks/.+");
  }

  /** Runs the scenario, and returns the exit code. */
  public int call(String name, ParseResult given) {
    OptionProblems problems = new OptionProblems();
    given.matchedOptions().stream()
        .map(option -> option.longestName())
        .filter(option -> !OPTIONS.contains(option))
        .forEach(
            option ->
                problems.add(
                    option
                        + ": the backend eks-simulated does not have this option; leave it out"));
    if (options.namesBackend()) {
      problems.read("--backend", options.names(), EksValues.oneOf(List.of(EksSimulation.BACKEND)));
    }
    Version from =
        problems.read("--from", given.matchedOptionValue("--from", null), EksScenario::version);
    Version to =
        problems.read("--to", given.matchedOptionValue("--to", null), EksScenario::version);
    problems.requireNone();
    Consumer<Path> signer = options.signer();
    Path file =
        name.endsWith(".yaml")
            ? Path.of(name)
            : home.path().resolve("scenarios/eks/" + name.replaceFirst("^eks[/-]", "") + ".yaml");
    EksScenario scenario = EksScenario.read(file, home, from, to);
    TimeSource clock = new MonotonicTimeSource();
    Seed seed = options.seed().orElseGet(() -> new Seed(clock.now().getEpochSecond()));
    try (EksSimulation simulation = new EksSimulation(scenario)) {
      if (given.hasMatchedOption("--dry-run")) {
        return output.end(
            EksResult.of(
                () -> new EksUpgrade(simulation.cluster()).plan(scenario.runbook().steps())));
      }
      if (scenario.unreliable() || given.hasMatchedOption("--faults")) {
        simulation.injectFaults(seed);
      }
      RunResult result =
          EksRun.run(
              simulation.cluster(),
              scenario.runbook(),
              seed,
              true,
              new EksRun.Destination(home, options.reports(home), clock, output::progress));
      signer.accept(result.folder().path());
      return output.end(RunSummary.of(result));
    }
  }
}
