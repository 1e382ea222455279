package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.CheckMade;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.timeline.Interval;
import dev.firedrill.verdict.timeline.JudgedSpans;
import dev.firedrill.verdict.timeline.Step;
import dev.firedrill.verdict.timeline.Steps;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that {@code verify-cluster} ran after the last work on a node, and that all its checks
 * passed. If a check was repeated, its last result counts.
 */
final class Verification {

  /** Recorded if the cluster does not become healthy after the steps. */
  private static final String HEALTH = "health";

  private final History history;
  private final FindingBuilder assessment;

  Verification(History history, FindingBuilder assessment) {
    this.history = history;
    this.assessment = assessment;
  }

  void check() {
    Steps steps = Steps.of(history);
    Instant changed = JudgedSpans.lastChangeEnded(history).orElse(Instant.MIN);
    Optional<Step> step =
        steps
            .with(StepPurpose.CLUSTER_CHECK)
            .filter(verify -> !verify.startedAt().isBefore(changed))
            .reduce((earlier, later) -> later);
    if (step.isEmpty() || step.get().ends().isEmpty()) {
      Optional<CheckMade> sick =
          history
              .of(CheckMade.class)
              .filter(check -> check.check().equals(HEALTH) && !check.at().isBefore(changed))
              .reduce((earlier, later) -> later);
      if (sick.isPresent()) {
        assessment.violation(
            sick.get().at(),
            sick.get().object(),
            "is not healthy at the end: " + sick.get().seen());
      } else if (steps.stoppedAt().isPresent()
          || history.last(StepFinished.class).filter(end -> !end.succeeded()).isPresent()) {
        assessment.missing("verify-cluster did not run, because an earlier step failed");
      } else {
        assessment.missing(
            "verify-cluster did not run after the last step on a node; add it to the end of the runbook");
      }
      return;
    }
    Interval verifying =
        new Interval(step.get().startedAt(), step.get().finishedAt().orElse(Instant.MIN));
    Map<String, CheckMade> checks = new LinkedHashMap<>();
    history
        .of(CheckMade.class)
        .filter(check -> verifying.contains(check.at()))
        .forEach(check -> checks.put(check.check() + " of " + check.object(), check));
    if (checks.isEmpty()) {
      assessment.inconclusive(verifying.from(), step.get(), "recorded no check");
    }
    checks.values().stream()
        .filter(check -> !check.passed())
        .forEach(
            check ->
                assessment.violation(
                    check.at(),
                    check.object(),
                    "%s: expected %s, observed %s"
                        .formatted(check.check(), check.expected(), check.seen())));
  }
}
