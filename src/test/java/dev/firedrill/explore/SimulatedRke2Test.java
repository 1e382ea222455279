package dev.firedrill.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Seed;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.cluster.SimulatedBackend;
import dev.firedrill.run.phase.StopSignal;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the upgrade, the recovery objectives and the scenarios of RKE2 on simulated RKE2 clusters.
 */
@Tag("run")
class SimulatedRke2Test {

  private final Backend backend = SimulatedBackend.ofRke2();
  private final RunPrerequisites scenarios = new RunPrerequisites(ProjectFiles.find(), backend);

  static Stream<String> names() {
    return Stream.of(
            Stream.of(
                "upgrade", "wrong/workers-first", "wrong/certificates-renewed-without-restart"),
            Stream.of(RecoveryObjective.values())
                .filter(each -> each != RecoveryObjective.CA_EXPIRY)
                .map(RecoveryObjective::scenario),
            ProjectFiles.find().library().names().stream().filter(name -> name.startsWith("rke2/")))
        .flatMap(each -> each);
  }

  @ParameterizedTest
  @MethodSource("names")
  void scenario_has_the_expected_verdict_and_reason(String name) {
    SeedResult result =
        new SeedRuns(scenarios.ready(name), backend).run(new Seed(1), new StopSignal());

    assertThat(result.expected()).as("%s: %s", name, result.finding()).isTrue();
  }

  @Test
  void expired_cas_and_sqlite_are_not_applicable() {
    assertThat(scenarios.inapplicable("ca-expiry"))
        .anyMatch(reason -> reason.contains("rke2 keeps its CAs in etcd"));
    assertThat(scenarios.inapplicable("sqlite-data-loss")).isNotEmpty();
  }
}
