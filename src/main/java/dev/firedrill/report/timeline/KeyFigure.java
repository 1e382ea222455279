package dev.firedrill.report.timeline;

import dev.firedrill.history.FaultObservation.FaultInjected;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.RecoveryObjective;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A figure of {@link RunFigures} as text, with the limit of the scenario. The checkers judge it,
 * not this class.
 *
 * @param limit the limit, or a remark; can be empty
 */
public record KeyFigure(String name, String measured, String limit) {

  private static final String NOT_MEASURED = "not measured";

  public static List<KeyFigure> of(ObservedRun run) {
    RunFigures figures = RunFigures.of(run.description(), run.history());
    if (run.history().first(ManagedClusterSeen.class).isPresent()) {
      // Such a run has no load.
      return List.of(took(run, figures));
    }
    Expectations expected = run.description().expectations();
    return List.of(
        took(run, figures),
        new KeyFigure(
            "Failed application requests",
            figures.requests() == null || figures.failedRequests() == null
                ? NOT_MEASURED
                : "%s of %s"
                    .formatted(
                        ReadableUnits.count(figures.failedRequests()),
                        ReadableUnits.count(figures.requests())),
            (figures.remark().isEmpty() ? "" : figures.remark() + "; ")
                + limit(
                    run,
                    expected.demands().workloadThroughout(),
                    ReadableUnits.count(expected.workloadFailedRequests()))),
        new KeyFigure(
            "Application unavailable",
            length(figures.longestWorkloadGap()),
            limit(
                run,
                expected.demands().workloadThroughout(),
                ReadableUnits.length(expected.workloadLongestGap()))),
        new KeyFigure(
            "API server unavailable",
            length(figures.longestApiGap()),
            limit(
                run,
                expected.demands().apiThroughout(),
                ReadableUnits.length(expected.apiLongestGap()))),
        new KeyFigure(
            "Lost writes",
            figures.lostWrites() == null ? NOT_MEASURED : ReadableUnits.count(figures.lostWrites()),
            "of %s acknowledged%s"
                .formatted(
                    ReadableUnits.count(figures.acknowledgedWrites()),
                    figures.unacknowledgedWrites() == 0
                        ? ""
                        : "; %s more were refused, so clients repeat them"
                            .formatted(ReadableUnits.count(figures.unacknowledgedWrites())))),
        objective(run.description().row()));
  }

  private static KeyFigure objective(String key) {
    String fault =
        RecoveryObjective.find(key)
            .map(RecoveryObjective::fault)
            .orElse(key.isEmpty() ? "the scenario names none" : "unknown objective");
    return new KeyFigure("Recovery objective", key.isEmpty() ? "none" : key, fault);
  }

  private static KeyFigure took(ObservedRun run, RunFigures figures) {
    if (!RunFigures.hasFault(run.description(), run.history())) {
      return new KeyFigure(
          "Change took",
          length(figures.took()),
          "to " + run.description().expectations().version());
    }
    Optional<RecoveryObjective> objective = RecoveryObjective.find(run.description().row());
    return new KeyFigure(
        "Recovery took",
        length(figures.took()),
        objective
            .map(limited -> "at most " + ReadableUnits.length(limited.upperBound()))
            .orElse("no limit"));
  }

  private static String length(@Nullable Duration length) {
    return length == null ? NOT_MEASURED : ReadableUnits.length(length);
  }

  /**
   * The figures include the time of the fault, but the limits may not apply to it.
   *
   * @param throughout true if the limit also applies while the fault of the scenario affects the
   *     cluster
   */
  private static String limit(ObservedRun run, boolean throughout, String most) {
    boolean chosen = run.description().expectations().demands().chosenFaults();
    boolean scheduled = run.history().of(FaultInjected.class).anyMatch(FaultInjected::scheduled);
    boolean excused =
        (run.recovery().isPresent() && !throughout) || (scheduled && !(chosen && throughout));
    return "at most " + most + (excused ? ", except during the fault" : "");
  }
}
