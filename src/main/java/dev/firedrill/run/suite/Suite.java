package dev.firedrill.run.suite;

import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.DisplayText;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.RunSummary;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The runs of a scenario with {@code disasters}.
 *
 * @param verdict the worst verdict; never PASS while a run is missing
 * @param planned the number of runs in the scenario
 * @param runs the finished runs, the main one first
 * @param report the page with all of them
 */
public record Suite(Outcome verdict, int planned, List<RunSummary> runs, String report)
    implements CommandOutcome {

  /**
   * Runs the scenarios in sequence, and writes the page after each. A failed run does not stop the
   * others.
   */
  public static Suite run(
      List<Scenario> scenarios, Function<Scenario, RunResult> runner, StopSignal stop) {
    List<RunSummary> runs = new ArrayList<>();
    RunResult main = runner.apply(scenarios.get(0));
    runs.add(RunSummary.of(main));
    Path file = Path.of(main.folder().path() + ".html");
    while (true) {
      Outcome worst =
          Stream.concat(
                  runs.stream().map(RunSummary::verdict),
                  Stream.of(runs.size() < scenarios.size() ? Outcome.INCONCLUSIVE : Outcome.PASS))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      Suite suite = new Suite(worst, scenarios.size(), List.copyOf(runs), file.toString());
      new SuitePage(suite, scenarios, main.history()).write();
      if (runs.size() == scenarios.size() || stop.requested()) {
        return suite;
      }
      runs.add(RunSummary.of(runner.apply(scenarios.get(runs.size()))));
    }
  }

  String passed() {
    return "%d of %d runs passed"
        .formatted(runs.stream().filter(run -> run.verdict() == Outcome.PASS).count(), planned);
  }

  @Override
  public int exitCode() {
    return verdict.exitCode();
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (RunSummary run : runs) {
      lines.add(
          "%-10s %s: %s; requests: %s"
              .formatted(run.verdict(), run.scenario(), run.took(), run.requestsText()));
      run.findings().forEach(finding -> lines.add(RunSummary.line(finding)));
    }
    lines.add(
        "verdict    %s: %s%s"
            .formatted(verdict, passed(), runs.get(0).simulated() ? ", in simulated time" : ""));
    lines.add("report     " + DisplayText.path(Path.of(report)));
    return lines;
  }
}
