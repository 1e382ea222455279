package dev.firedrill.eks.run;

import dev.firedrill.eks.EksCluster;
import dev.firedrill.eks.EksStep;
import dev.firedrill.eks.EksUpgrade;
import dev.firedrill.history.History;
import dev.firedrill.history.HistoryFile;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.CommandRun;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.history.Observation.HarnessFailed;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.history.Observation.RunEnded;
import dev.firedrill.history.Observation.RunStarted;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.history.Recorder;
import dev.firedrill.model.Component;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.LoadRates;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Seed;
import dev.firedrill.model.StepEffect;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.report.Report;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.run.Build;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.Run;
import dev.firedrill.run.RunProgressText;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.WritableFolder;
import dev.firedrill.verdict.Verdict;
import dev.firedrill.verdict.check.Judge;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One execution of an EKS runbook, with a run folder, a verdict and a report. */
public final class EksRun {
  private static final NodeName CONTROL_PLANE = new NodeName("control-plane");

  /**
   * Where and when a run is saved.
   *
   * @param clock the real time
   */
  public record Destination(
      ProjectFiles home, Path reports, TimeSource clock, Consumer<String> progress) {}

  private final EksCluster cluster;
  private final TimeSource time;
  private final Recorder recorder;

  private EksRun(EksCluster cluster, Recorder recorder) {
    this.cluster = cluster;
    this.time = cluster.aws().time();
    this.recorder = recorder;
  }

  /** Executes the steps until one fails, and writes the report. */
  public static RunResult run(
      EksCluster cluster, EksRunbook runbook, Seed seed, boolean simulated, Destination to) {
    RunDescription run = describe(cluster, runbook, seed, simulated, to);
    RunFolder folder = RunFolder.create(to.reports(), run, runbook.source());
    TimeSource time = cluster.aws().time();
    try (HistoryFile file = HistoryFile.open(folder.historyFile())) {
      file.record(
          new RunStarted(
              time.now(),
              run.scenario(),
              seed.value(),
              run.backend(),
              simulated,
              Map.of(CONTROL_PLANE, NodeRole.CONTROL_PLANE)));
      try {
        new EksRun(cluster, new RunProgressText(time, to.progress()).printing(file))
            .execute(runbook.steps());
      } catch (RuntimeException defect) {
        file.record(
            new HarnessFailed(time.now(), "upgrading " + cluster.name(), defect.toString()));
      }
      file.record(new RunEnded(time.now()));
    }
    Run.searchForSecrets(folder, time);
    History history = HistoryFile.read(folder.historyFile());
    Verdict verdict = new Judge().judge(history, run.expectations(), run.load());
    Report.write(folder, history, verdict);
    return new RunResult(folder, history, verdict, "", false);
  }

  private static RunDescription describe(
      EksCluster cluster, EksRunbook runbook, Seed seed, boolean simulated, Destination to) {
    WritableFolder.require("--reports", to.reports().resolve(runbook.name()));
    Instant now = to.clock().now();
    while (!RunFolder.claim(to.reports(), runbook.name(), now, seed)) {
      now = now.plusSeconds(1);
    }
    Topology topology =
        new Topology(
            cluster.name(),
            "",
            "",
            "",
            "",
            cluster.kubernetes().getMasterUrl().getHost(),
            "",
            List.of(new Machine(CONTROL_PLANE, NodeRole.CONTROL_PLANE, "")));
    return new RunDescription(
        runbook.name(),
        runbook.description(),
        RunDescription.sha256(runbook.source()),
        "",
        seed,
        simulated ? EksSimulation.BACKEND : "eks",
        simulated,
        topology,
        runbook.from(),
        new Expectations(runbook.to(), false, 0, Duration.ZERO, Duration.ZERO),
        runbook.expected(),
        new LoadRates(0, 0),
        Build.version(),
        Build.commit(to.home()),
        now,
        Build.host(""));
  }

  private void execute(List<EksStep> steps) {
    observe();
    Phase phase = Phase.BEFORE;
    boolean succeeded = true;
    for (int i = 0; i < steps.size() && succeeded; i++) {
      EksStep step = steps.get(i);
      boolean changes = step.action().changes().isPresent();
      phase = changes ? Phase.CHANGE : phase;
      String id = "%02d-%s".formatted(i + 1, step.action());
      recorder.record(
          new StepStarted(
              time.now(),
              id,
              phase,
              step.action().toString(),
              "",
              step.arguments(),
              changes ? List.of(step.toString()) : List.of(),
              changes ? StepEffect.CHANGE : StepEffect.READ,
              StepPurpose.OTHER));
      StepFinished end = execute(id, step);
      recorder.record(end);
      succeeded = end.succeeded();
      observe();
    }
  }

  private StepFinished execute(String id, EksStep step) {
    cluster
        .aws()
        .onCall(
            (call, succeeded) ->
                recorder.record(
                    new CommandRun(
                        time.now(),
                        id,
                        CONTROL_PLANE,
                        call,
                        succeeded ? 0 : 1,
                        Duration.ZERO,
                        "")));
    try {
      String detail = new EksUpgrade(cluster).run(step, recorder);
      return new StepFinished(time.now(), id, true, detail);
    } catch (OperationFailed failed) {
      return new StepFinished(time.now(), id, false, failed.getMessage());
    } finally {
      cluster.aws().onCall((call, succeeded) -> {});
    }
  }

  private void observe() {
    try {
      ManagedClusterSeen state = cluster.state();
      recorder.record(state);
      recorder.record(
          new ComponentSeen(
              state.at(),
              CONTROL_PLANE,
              Component.KUBE_APISERVER,
              state.controlPlane().version().toString()));
    } catch (OperationFailed unread) {
      recorder.record(new Observation.WatchLost(time.now(), "the cluster", unread.getMessage()));
      recorder.record(new ManagedClusterSeen(time.now(), List.of()));
    }
  }
}
