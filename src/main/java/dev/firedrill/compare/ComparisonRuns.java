package dev.firedrill.compare;

import dev.firedrill.eks.run.EksRun;
import dev.firedrill.eks.run.EksScenario;
import dev.firedrill.eks.run.EksSimulation;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Seed;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.cluster.SimulatedBackend;
import dev.firedrill.run.phase.StopSignal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the scenarios of the comparison on simulated clusters. */
public record ComparisonRuns(ProjectFiles home, StopSignal stop, Consumer<String> progress) {

  static final String UPGRADE = "upgrade";
  static final String EKS_UPGRADE = "eks-upgrade";

  /** With a fixed seed, the figures change only if Firedrill changes. */
  private static final Seed SEED = new Seed(1);

  static List<Backend> backends() {
    return List.of(new SimulatedBackend(), SimulatedBackend.ofK3s(), SimulatedBackend.ofRke2());
  }

  static List<String> scenarios() {
    return Stream.concat(
            Stream.of(UPGRADE),
            Stream.of(RecoveryObjective.values()).map(RecoveryObjective::scenario))
        .toList();
  }

  /** Saves one run of each applicable scenario on each distribution. */
  public void run(Path reports) {
    EksScenario eks =
        EksScenario.read(home.path().resolve("scenarios/eks/upgrade.yaml"), home, null, null);
    try (EksSimulation simulation = new EksSimulation(eks)) {
      report(
          EksRun.run(
              simulation.cluster(),
              eks.runbook(),
              SEED,
              true,
              new EksRun.Destination(home, reports, backends().get(0).clock(), line -> {})));
    }
    for (Backend backend : backends()) {
      RunPrerequisites prerequisites = new RunPrerequisites(home, backend);
      RunFactory runs = new RunFactory(home, backend, stop, line -> {});
      for (String scenario : scenarios()) {
        if (!stop.requested() && prerequisites.inapplicable(scenario).isEmpty()) {
          report(runs.fresh(prerequisites.ready(scenario), Optional.of(SEED), reports).run(false));
        }
      }
    }
  }

  private void report(RunResult result) {
    RunDescription run = result.folder().description();
    progress.accept(
        "%-15s %-27s %s".formatted(run.backend(), run.scenario(), result.verdict().outcome()));
  }
}
