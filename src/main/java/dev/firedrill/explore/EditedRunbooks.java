package dev.firedrill.explore;

import dev.firedrill.history.History;
import dev.firedrill.model.Seed;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.verdict.Outcome;
import dev.firedrill.verdict.Verdict;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** Runs a runbook with one mistake after the other, in the simulator. */
public final class EditedRunbooks {

  private static final Seed SEED = new Seed(1);

  private final Scenario scenario;
  private final Backend backend;
  private final StopSignal stop;

  public EditedRunbooks(Scenario scenario, Backend backend, StopSignal stop) {
    this.scenario = scenario;
    this.backend = backend;
    this.stop = stop;
  }

  /** The number of mistakes, each with a run of its own. */
  public int size() {
    return RunbookEdit.all(scenario).size();
  }

  /**
   * Runs those with the selected positions.
   *
   * @param ended receives each result; called by several threads
   * @return the results in the order of the steps; those of unfinished runs are missing if this was
   *     stopped
   * @throws CommandRefused if the runbook without a mistake does not pass
   */
  public List<EditResult.Numbered> run(LongPredicate selected, Consumer<EditResult> ended) {
    SeedRuns right = new SeedRuns(scenario, backend);
    History history = right.recorded(SEED, stop);
    Verdict verdict = right.judge(history);
    if (stop.requested()) {
      return List.of();
    }
    if (verdict.outcome() != Outcome.PASS) {
      throw new CommandRefused(
          List.of(
              "%s does not pass without a mistake, so mistakes cannot be compared with it: %s"
                  .formatted(scenario.name(), SeedResult.firstFinding(verdict))));
    }
    FinalState end = FinalState.of(history);
    List<RunbookEdit> edits = RunbookEdit.all(scenario);
    return IntStream.range(0, edits.size())
        .parallel()
        .filter(number -> selected.test(number) && !stop.requested())
        .mapToObj(number -> new EditResult.Numbered(number, result(edits.get(number), end)))
        // A stopped run has no valid result.
        .filter(result -> !stop.requested())
        .peek(each -> ended.accept(each.result()))
        .toList();
  }

  private EditResult result(RunbookEdit edit, FinalState end) {
    SeedRuns runs = new SeedRuns(edit.scenario(), backend);
    History history = runs.recorded(SEED, stop);
    Verdict verdict = runs.judge(history);
    return new EditResult(
        edit.text(),
        verdict.outcome(),
        SeedResult.firstFinding(verdict),
        FinalState.of(history).differencesFrom(end));
  }
}
