package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.LoadRates;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.Outcome;
import dev.firedrill.verdict.Verdict;
import java.util.List;
import java.util.function.Function;

/**
 * Runs all checkers and combines their findings. If a checker throws an exception, its finding is
 * {@link Outcome#HARNESS_ERROR}, and the other checkers still run.
 */
public final class Judge {

  private final Function<LoadRates, List<Checker>> checkers;

  /** Uses all checkers. */
  public Judge() {
    this(Judge::all);
  }

  Judge(Function<LoadRates, List<Checker>> checkers) {
    this.checkers = checkers;
  }

  /**
   * Returns the verdict on a run. The result depends only on the arguments.
   *
   * @param history the recorded observations
   * @param expectations the requirements of the scenario
   * @param load the load that the scenario requires
   */
  public Verdict judge(History history, Expectations expectations, LoadRates load) {
    List<Checker> chosen =
        history.first(ManagedClusterSeen.class).isPresent() ? managed() : checkers.apply(load);
    return Verdict.of(
        chosen.stream().map(checker -> finding(checker, history, expectations)).toList());
  }

  private static Finding finding(Checker checker, History history, Expectations expectations) {
    try {
      return checker.check(history, expectations);
    } catch (RuntimeException brokeDown) {
      return new Finding(
          checker.name(),
          Outcome.HARNESS_ERROR,
          "the checker failed: %s; this is a defect of Firedrill, keep the folder of the run"
              .formatted(brokeDown),
          List.of());
    }
  }

  private static List<Checker> all(LoadRates load) {
    return List.of(
        new HarnessWorked(),
        new RunCompleted(),
        new WatchComplete(),
        new StepsSucceeded(),
        new OrderOfSteps(),
        new VersionSkew(),
        new QuorumKept(),
        new RecoveryTime(),
        new AcknowledgedWritesKept(load),
        new NodesDrained(),
        new DisruptionBudgetsKept(load),
        new ServiceProxiesRan(),
        new BackupBeforeChange(),
        new WorkloadServed(load),
        new ApiServed(load),
        new ServicesWorked(),
        new StateKept(),
        new SettingsKept(),
        new EndState());
  }

  /** The provider of a managed cluster owns etcd, the backups and the drains. */
  private static List<Checker> managed() {
    return List.of(
        new HarnessWorked(),
        new RunCompleted(),
        new StepsSucceeded(),
        new ManagedVersionSkew(),
        new ManagedEndState());
  }
}
