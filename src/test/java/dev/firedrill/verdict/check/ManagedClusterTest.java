package dev.firedrill.verdict.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.history.History;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.history.Observation;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.Version;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManagedClusterTest {
  private static final Part PLANE = part(Kind.CONTROL_PLANE, 37, "ACTIVE", true);
  private static final Part NODE = part(Kind.NODE, 37, "Ready", true);
  private static final Part ADD_ON = part(Kind.ADD_ON, 12, "ACTIVE", true);
  private static final Observation RIGHT = seen(PLANE, NODE, ADD_ON);
  private static final Observation STEP =
      new Observation.StepStarted(
          Instant.EPOCH, "1", Observation.Phase.CHANGE, "any", "", Map.of(), List.of());

  private static Part part(Kind kind, int minor, String status, boolean compatible) {
    return new Part(kind, "a", new Version(1, minor, 0, ""), status, compatible);
  }

  private static Observation seen(Part... parts) {
    return new ManagedClusterSeen(Instant.EPOCH, List.of(parts));
  }

  private static Outcome outcome(Checker checker, Observation last) {
    return checker
        .check(
            new History(List.of(RIGHT, STEP, last)),
            new Expectations(PLANE.version(), false, 0, Duration.ZERO, Duration.ZERO))
        .outcome();
  }

  @ParameterizedTest
  @CsvSource({"33,FAIL", "34,PASS", "37,PASS", "38,FAIL"})
  void a_kubelet_may_be_three_minor_versions_older_and_never_newer(int minor, Outcome expected) {
    assertThat(
            outcome(new ManagedVersionSkew(), seen(PLANE, part(Kind.NODE, minor, "Ready", true))))
        .isEqualTo(expected);
  }

  @Test
  void an_old_unhealthy_incompatible_or_missing_part_fails() {
    assertThat(outcome(new ManagedEndState(), RIGHT)).isEqualTo(Outcome.PASS);
    assertThat(
            List.of(
                seen(PLANE, ADD_ON, part(Kind.NODE, 36, "Ready", true)),
                seen(PLANE, NODE, part(Kind.ADD_ON, 12, "DEGRADED", true)),
                seen(PLANE, NODE, part(Kind.ADD_ON, 12, "ACTIVE", false)),
                seen(PLANE, NODE)))
        .allMatch(last -> outcome(new ManagedEndState(), last) == Outcome.FAIL);
  }

  @Test
  void missing_evidence_is_never_a_pass() {
    assertThat(List.of(seen(), seen(PLANE, ADD_ON), STEP))
        .allMatch(last -> outcome(new ManagedEndState(), last) == Outcome.INCONCLUSIVE);
    assertThat(outcome(new ManagedVersionSkew(), seen())).isEqualTo(Outcome.INCONCLUSIVE);
  }
}
