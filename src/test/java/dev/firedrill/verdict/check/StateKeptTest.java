package dev.firedrill.verdict.check;

import static dev.firedrill.verdict.check.Judged.judged;
import static dev.firedrill.verdict.timeline.UpgradeStory.goodHistory;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.history.StateSeen;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StateKeptTest {

  private static History withProblem(Duration afterFirstStep) {
    History good = goodHistory();
    Instant at = good.of(StepStarted.class).findFirst().orElseThrow().at().plus(afterFirstStep);
    return Mutants.with(good, new StateSeen(at, "the Secrets", false, "are partly plain text"));
  }

  @Test
  void a_problem_that_was_seen_only_before_the_first_step_passes() {
    judged(withProblem(Duration.ofSeconds(-1))).passes();
  }

  @Test
  void a_later_problem_fails() {
    judged(withProblem(Duration.ofSeconds(1)))
        .fails("certificates, clocks and backups", "partly plain text");
  }
}
