package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.history.StateSeen;
import dev.firedrill.model.Expectations;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Checks that certificates, clocks and backups are correct at the end, whatever the steps were. A
 * problem that existed before the run is only a note.
 */
final class StateKept implements Checker {

  @Override
  public String name() {
    return "certificates, clocks and backups";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    Map<String, StateSeen> first = new LinkedHashMap<>();
    Map<String, StateSeen> last = new LinkedHashMap<>();
    history
        .of(StateSeen.class)
        .forEach(
            seen -> {
              first.putIfAbsent(seen.object(), seen);
              last.put(seen.object(), seen);
            });
    Instant start =
        history.of(StepStarted.class).map(StepStarted::at).findFirst().orElse(Instant.MIN);
    last.values().stream()
        .filter(seen -> !seen.sound())
        .forEach(seen -> judge(first.get(seen.object()), seen, start, assessment));
    assessment.failedAudits(history);
    return assessment.conclude(
        last.isEmpty()
            ? "the run is older than this check"
            : "%d certificates, components and clocks are correct".formatted(last.size()));
  }

  /** An interrupted run has only the observations from before its first step. */
  private static void judge(
      StateSeen before, StateSeen after, Instant start, FindingBuilder assessment) {
    if ((before != after || !before.at().isAfter(start)) && !before.sound()) {
      assessment.note(after.at(), after.object(), "as before the run: " + after.state());
    } else {
      assessment.violation(after.at(), after.object(), after.state());
    }
  }
}
