package dev.firedrill.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.history.Observation.RunResumed;
import dev.firedrill.model.Datastore;
import dev.firedrill.operations.catalog.StepVocabulary;
import dev.firedrill.run.CrashedRun;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.ScenarioFile;
import dev.firedrill.scenario.ScenarioLibrary;
import dev.firedrill.scenario.TopologyFile;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Kills Firedrill at a boundary of a recovery and starts it again. The cluster must pass its
 * verification, and no acknowledged write may be lost that the quorum or the last backup contained.
 */
@Tag("run")
class CrashesOfRecoveriesTest {

  private static final ScenarioLibrary LIBRARY =
      new ScenarioLibrary(Path.of("").toAbsolutePath(), StepVocabulary.steps(), TopologyFile::read);

  private static Scenario scenario(String name) {
    return ScenarioFile.read(LIBRARY.scenario(name), LIBRARY).require();
  }

  /** An action that was not recorded is repeated. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "end of recovery-03-wipe-etcd-member-cp-2",
        "end of recovery-04-rejoin-etcd-member-cp-2"
      })
  void killed_replacement_of_a_member_is_resumed(String boundary) {
    assertThat(crashed("etcd-member-failure", 1, boundary)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"FaultConfirmed", "end of recovery-03-restore-etcd"})
  void killed_restore_is_resumed(String boundary) {
    assertThat(crashed("etcd-quorum-loss", 1, boundary)).isEmpty();
  }

  /** A machine that the fault removed does not answer. An injected fault is not repeated. */
  @ParameterizedTest
  @CsvSource({
    "worker-failure, RecoveryEnded",
    "certificate-expiry-single, FaultConfirmed",
    "total-cluster-loss, begin of recovery-01-replace-machines"
  })
  void killed_run_is_resumed_during_its_fault(String name, String boundary) {
    assertThat(crashed(name, 1, boundary)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "end of recovery-01-replace-machines",
        "end of recovery-05-rebuild-control-plane-cp-1",
        "end of recovery-07-join-control-plane-cp-2"
      })
  void killed_rebuild_is_resumed(String boundary) {
    assertThat(crashed("total-cluster-loss", 1, boundary)).isEmpty();
  }

  /**
   * Returns all scenarios with a fault and without a schedule that kubeadm supports. The property
   * {@code firedrill.crashes.only} names other scenarios, also without a fault.
   */
  static Stream<String> recoveries() {
    String only = System.getProperty("firedrill.crashes.only", "");
    return only.isEmpty()
        ? LIBRARY.names().stream().filter(CrashesOfRecoveriesTest::isRecovery)
        : Arrays.stream(only.split(","));
  }

  private static boolean isRecovery(String name) {
    Scenario scenario = scenario(name);
    // The simulator cannot run the proofs of hardening.
    return scenario.fault() != null
        && !name.startsWith("hardening/")
        && scenario.faults().isEmpty()
        && scenario.expected().pass()
        && scenario.topology().datastore() == Datastore.ETCD;
  }

  @Test
  void recoveries_have_boundaries() {
    assertThat(LIBRARY.names().stream().filter(CrashesOfRecoveriesTest::isRecovery))
        .contains("worker-failure", "total-cluster-loss-encrypted", "ca-expiry-single")
        .doesNotContain("drain-for-maintenance", "wrong/same-name-on-all")
        .hasSizeGreaterThan(15);
  }

  @Tag("seeds")
  @ParameterizedTest
  @MethodSource("recoveries")
  void recovery_succeeds_after_a_kill_at_any_boundary(String name, TestReporter figures) {
    Queue<String> against = new ConcurrentLinkedQueue<>();
    LongStream.rangeClosed(1, Long.getLong("firedrill.crashes.seeds", 1))
        .forEach(
            seed -> {
              List<String> boundaries = CrashedRun.boundaries(scenario(name), seed);
              figures.publishEntry("boundaries of " + name, "" + boundaries.size());
              assertThat(boundaries).hasSizeGreaterThan(3);
              boundaries.parallelStream()
                  .forEach(boundary -> against.addAll(crashed(name, seed, boundary)));
            });
    assertThat(against).isEmpty();
  }

  /** Returns the problems of the run with this kill, or an empty text after a PASS. */
  private static List<String> crashed(String name, long seed, String boundary) {
    CrashedRun.Ended ended = CrashedRun.run(scenario(name), seed, boundary);
    assertThat(ended.history().history().of(RunResumed.class))
        .as("%s --seed %d was killed at the %s", name, seed, boundary)
        .hasSize(1);
    return ended.verdict().findings().stream()
        .filter(finding -> finding.outcome() != Outcome.PASS)
        .map(finding -> sentence(name, seed, boundary, finding))
        .toList();
  }

  private static String sentence(String name, long seed, String boundary, Finding finding) {
    return "%s --seed %d, killed at the %s: %s: %s: %s"
        .formatted(name, seed, boundary, finding.outcome(), finding.checker(), finding.summary());
  }
}
