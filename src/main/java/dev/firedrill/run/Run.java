package dev.firedrill.run;

import dev.firedrill.history.History;
import dev.firedrill.history.HistoryFile;
import dev.firedrill.history.Observation.HarnessFailed;
import dev.firedrill.history.Observation.RunEnded;
import dev.firedrill.history.Recorder;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.report.Report;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.report.folder.SecretScan;
import dev.firedrill.report.folder.SecretsFound;
import dev.firedrill.run.phase.ClusterInstruments;
import dev.firedrill.run.phase.RunEnvironment;
import dev.firedrill.run.phase.RunExecution;
import dev.firedrill.run.phase.RunPlan;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.verdict.Outcome;
import dev.firedrill.verdict.Verdict;
import dev.firedrill.verdict.check.Judge;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * One run from its folder to its report, for {@code firedrill run} and for tests. The machines are
 * removed before the verdict is written. So a run without a verdict can be resumed.
 */
public final class Run {

  private final RunPlan plan;
  private final RunFolder folder;
  private final RunSite site;
  private final BackupLocation backups;
  private final StopSignal stop;
  private final RunProgressText progress;

  /**
   * Creates a run in the folder.
   *
   * @param backups the location of its backups
   * @param line receives the progress lines
   */
  Run(
      RunPlan plan,
      RunFolder folder,
      RunSite site,
      BackupLocation backups,
      StopSignal stop,
      Consumer<String> line) {
    this.plan = plan;
    this.backups = backups;
    this.folder = folder;
    this.site = site;
    this.stop = stop;
    this.progress = new RunProgressText(site.time(), line);
  }

  /**
   * Runs or resumes the run, and returns its verdict and report.
   *
   * @param hold true to keep the machines
   */
  public RunResult run(boolean hold) {
    return run(hold, observation -> {});
  }

  /** Like {@link #run(boolean)}. The recorder receives all observations, from several threads. */
  public RunResult run(boolean hold, Recorder watching) {
    stop.enable();
    site.process().execute(() -> execute(hold, watching));
    String trace = site.trace().get();
    searchForSecrets(folder, site.time());
    History history = history();
    Verdict verdict = judge(history);
    progress.say("writing the report");
    Report.write(folder, history, verdict);
    boolean interrupted = stop.requested() && history.first(RunEnded.class).isEmpty();
    return new RunResult(folder, history, verdict, trace, interrupted);
  }

  /**
   * Keeps the cluster of the run. A simulated cluster is kept until the stop signal.
   *
   * @param line receives the instructions for access to the cluster
   */
  public void hold(Consumer<String> line) {
    site.holding().keep(beside(".held"), line, stop);
  }

  /**
   * Runs without a report, for benchmarks.
   *
   * @param watching receives all observations
   */
  public Outcome watched(Recorder watching) {
    site.process().execute(() -> execute(false, watching));
    return judge(history()).outcome();
  }

  /** See {@link ClusterHold#open}. */
  public ClusterAccess open(Cluster cluster, Path credentials) {
    return site.holding().open(cluster, credentials);
  }

  private void execute(boolean hold, Recorder watching) {
    History before = history();
    try (HistoryFile file = HistoryFile.open(folder.historyFile())) {
      Recorder recorder = site.process().fence(both(progress.printing(file), watching));
      RunExecution execution = new RunExecution(plan, environment(recorder));
      execution.run(before, () -> judge(history()).outcome() != Outcome.PASS);
      if (!hold) {
        execution.cleanUp();
      }
    }
  }

  private static Recorder both(Recorder first, Recorder second) {
    return observation -> {
      first.record(observation);
      second.record(observation);
    };
  }

  /**
   * Searches the run folder for secrets, because reports are shared. A secret is an error of
   * Firedrill.
   */
  public static void searchForSecrets(RunFolder folder, TimeSource time) {
    try {
      SecretScan.run(folder.path());
    } catch (SecretsFound e) {
      try (HistoryFile file = HistoryFile.open(folder.historyFile())) {
        file.record(
            new HarnessFailed(time.now(), "searching the run folder for secrets", e.getMessage()));
      }
    }
  }

  private RunEnvironment environment(Recorder recorder) {
    return new RunEnvironment(
        site.machines().apply(RunId.of(folder)),
        cluster ->
            new ClusterInstruments(
                cluster,
                site.distribution().inventory().inside(),
                plan.scenario(),
                recorder,
                plan.simulated(),
                RunId.of(folder)),
        site.distribution(),
        recorder,
        site.time(),
        folder.path(),
        backups.of(beside(".backups"), plan.simulated(), plan.seed()),
        progress::say,
        stop,
        site.faultInjector());
  }

  /**
   * Returns a path beside the run folder, for files with secrets. The run folder must not contain
   * secrets.
   */
  private Path beside(String ending) {
    Path path = folder.path().toAbsolutePath();
    return path.resolveSibling(path.getFileName() + ending);
  }

  private History history() {
    return folder.historyFile().toFile().exists()
        ? HistoryFile.read(folder.historyFile())
        : new History(List.of());
  }

  private Verdict judge(History history) {
    RunDescription run = folder.description();
    return new Judge().judge(history, run.expectations(), run.load());
  }
}
