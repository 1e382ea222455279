package dev.firedrill.run.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.CheckMade;
import dev.firedrill.operations.core.Attempt;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenFailureTest {
  @Test
  void advice_about_the_same_object_does_not_hide_a_failed_check() {
    History history =
        new History(
            List.of(
                new CheckMade(Instant.EPOCH, "flags", "cp-1", false, "all", "no encryption"),
                new CheckMade(Instant.EPOCH, "flags", "cp-1", true, "all", "no OIDC")));
    assertThat(
            OperationResult.of(
                    "prod",
                    "preflight",
                    new Attempt.Failed("expected all, observed no encryption"),
                    history)
                .lines()
                .get(0))
        .contains("FAIL", "no encryption");
  }
}
