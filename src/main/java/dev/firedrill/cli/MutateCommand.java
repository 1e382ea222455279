package dev.firedrill.cli;

import dev.firedrill.cli.options.JobOptions;
import dev.firedrill.cli.options.Output;
import dev.firedrill.explore.EditResult;
import dev.firedrill.explore.EditedRunbooks;
import dev.firedrill.explore.ExplorationPace;
import dev.firedrill.model.DurationText;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.verdict.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code firedrill mutate}: shows which steps of a runbook are necessary, and why. */
@Command(
    name = "mutate",
    description =
        "Runs a scenario in the simulator with one mistake after the other: a step is left out,"
            + " comes later, is run on another node, or has another argument. Shows which"
            + " steps are necessary, and why.",
    mixinStandardHelpOptions = true)
final class MutateCommand implements Callable<Integer> {

  private final ProjectFiles home;
  private final Backends backends;
  private final StopSignal stop;

  @Mixin private Output output = new Output();
  @Mixin private JobOptions job = new JobOptions();

  @Parameters(
      paramLabel = "SCENARIO",
      description = "The name of a scenario, or the path of a YAML file.")
  private String scenario = "";

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      description = "simulated, simulated-k3s or simulated-rke2 (default: ${DEFAULT-VALUE}).")
  private String backend = "simulated";

  MutateCommand(ProjectFiles home, Backends backends, StopSignal stop) {
    this.home = home;
    this.backends = backends;
    this.stop = stop;
  }

  @Override
  public Integer call() {
    Backend chosen = backends.named(backend);
    if (!chosen.simulated()) {
      throw new CommandRefused(
          List.of(
              "--backend: expected simulated, simulated-k3s or simulated-rke2, found " + backend));
    }
    Scenario ready = new RunPrerequisites(home, chosen).ready(scenario);
    if (!ready.expected().pass()) {
      throw new CommandRefused(List.of(scenario + ": expected a scenario that must pass"));
    }
    EditedRunbooks runbooks = new EditedRunbooks(ready, chosen, stop);
    if (job.part().isPresent()) {
      runbooks.run(job.part().get(), result -> {}).forEach(each -> output.line(each.line()));
      return ExitCode.OK;
    }
    stop.enable();
    Map<Integer, EditResult> results = fromJob(ready, runbooks);
    if (results.isEmpty() || results.size() < runbooks.size()) {
      Progress progress =
          new Progress(runbooks.size() - results.size(), chosen.clock(), output::progress);
      runbooks
          .run(number -> !results.containsKey((int) number), progress::ended)
          .forEach(each -> results.put(each.number(), each.result()));
    }
    return output.end(new Mutations(ready.name(), runbooks.size(), List.copyOf(results.values())));
  }

  /**
   * The first run is made here too. It refuses a wrong scenario before the Job starts, and shows an
   * image of another build.
   */
  private Map<Integer, EditResult> fromJob(Scenario ready, EditedRunbooks runbooks) {
    List<EditResult.Numbered> first =
        job.isRequested() ? runbooks.run(number -> number == 0, result -> {}) : List.of();
    List<EditResult.Numbered> all =
        job.run(
            ready,
            List.of("mutate", "--backend=" + backend),
            runbooks.size(),
            EditResult.Numbered::in,
            stop,
            output::progress);
    if (all.stream().anyMatch(each -> each.number() == 0) && !all.containsAll(first)) {
      throw new CommandRefused(
          List.of(
              "--image: a run has another result in the Job than here. Next: build the image from this version of Firedrill"),
          ExitCode.INCONCLUSIVE);
    }
    Map<Integer, EditResult> results = new TreeMap<>();
    all.forEach(each -> results.put(each.number(), each.result()));
    return results;
  }

  /** Prints each result, with the number of results and the time that is left. */
  static final class Progress {

    private final int all;
    private final TimeSource clock;
    private final Consumer<String> line;
    private final Instant began;
    private int ended;

    Progress(int all, TimeSource clock, Consumer<String> line) {
      this.all = all;
      this.clock = clock;
      this.line = line;
      this.began = clock.now();
      line.accept("%d mistakes, with one run for each".formatted(all));
    }

    synchronized void ended(EditResult result) {
      ended++;
      Duration real = Duration.between(began, clock.now());
      Duration left = new ExplorationPace(ended, Duration.ZERO, real).left(all);
      line.accept(
          "%3d of %d, %s left  %-13s %s"
              .formatted(ended, all, DurationText.text(left), result.verdict(), result.edit()));
    }
  }

  /**
   * The result of the command.
   *
   * @param scenario the name of the scenario
   * @param mistakes the number of mistakes
   * @param edits the results of the completed runs; some are missing after an interruption
   */
  record Mutations(String scenario, int mistakes, List<EditResult> edits)
      implements CommandOutcome {

    /**
     * 0 if each mistake is found or changes nothing; that of INCONCLUSIVE if results are missing.
     */
    @Override
    public int exitCode() {
      if (edits.stream().anyMatch(EditResult::isUnnoticed)) {
        return Outcome.FAIL.exitCode();
      }
      return isComplete() ? ExitCode.OK : Outcome.INCONCLUSIVE.exitCode();
    }

    private boolean isComplete() {
      return edits.size() == mistakes;
    }

    @Override
    public List<String> lines() {
      List<String> lines = new ArrayList<>();
      group(lines, "Necessary: the run does not pass", edit -> edit.verdict() != Outcome.PASS);
      group(lines, "Not noticed: the run passes, but the end differs", EditResult::isUnnoticed);
      group(
          lines,
          "Not needed for this verdict: the run passes with the same end",
          edit -> edit.verdict() == Outcome.PASS && !edit.isUnnoticed());
      if (!isComplete()) {
        lines.add(
            "stopped    the command was interrupted after %d of %d runs. Next: start it again"
                .formatted(edits.size(), mistakes));
      }
      return lines;
    }

    private void group(List<String> lines, String title, Predicate<EditResult> members) {
      List<EditResult> found = edits.stream().filter(members).toList();
      lines.add("%s (%d of %d)".formatted(title, found.size(), edits.size()));
      for (EditResult edit : found) {
        lines.add("  " + edit.edit());
        if (!edit.why().isEmpty()) {
          lines.add("      " + edit.why());
        }
        if (edit.isUnnoticed()) {
          edit.differences().forEach(difference -> lines.add("      " + difference));
        }
      }
    }
  }
}
