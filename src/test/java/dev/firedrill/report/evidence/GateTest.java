package dev.firedrill.report.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.Seed;
import dev.firedrill.model.Version;
import dev.firedrill.report.folder.Digests;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.report.folder.Signature;
import dev.firedrill.report.overview.SavedRuns;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.RunSummary;
import dev.firedrill.run.cluster.SimulatedBackend;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("run")
class GateTest {

  private static final Duration WEEK = Duration.ofDays(7);
  private static final String RIGHT = "[start-machine: {node: worker-1}]";

  @TempDir private Path reports;

  private RunResult run(String recovery) {
    ProjectFiles home = ProjectFiles.find();
    Backend backend = new SimulatedBackend();
    Scenario scenario =
        new RunPrerequisites(home, backend)
            .readyFromText(
                """
     name: power
     row: worker
     cluster: {control-planes: 1, workers: 2}
     version: v1.36.8
     fault: {kill-machine: {node: worker-1}}
     recovery: %s
     after: [verify-cluster: {to: $version}]
     expect: {verdict: pass}
     """
                    .formatted(recovery));
    return new RunFactory(home, backend, new StopSignal(), line -> {})
        .fresh(scenario, Optional.of(new Seed(1)), reports)
        .run(false);
  }

  private String problems(
      String required, Duration age, String version, boolean real, PublicKey key) {
    SavedRuns saved = SavedRuns.below(reports);
    Gate gate =
        new Gate(
            saved.runs().get(0).run().startedAt().plus(age),
            WEEK,
            Optional.empty(),
            Optional.of(Version.parse(version)),
            real,
            Optional.ofNullable(key));
    return String.join("; ", gate.decide(required, saved).problems());
  }

  @Test
  void only_fitting_and_intact_evidence_opens_the_gate() throws Exception {
    RunFolder folder = run(RIGHT).folder();
    KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    assertThat(problems("power", WEEK, "v1.36.8", false, null)).isEmpty();
    assertThat(problems("etcd-quorum", WEEK, "v1.36.8", false, null)).contains("no run was found");
    assertThat(problems("worker", WEEK.plusSeconds(1), "v1.37.3", true, keys.getPublic()))
        .contains("old, the limit", "expected --to v1.37.3", "is simulated", "not signed");

    Signature.write(folder.path(), keys.getPrivate());
    assertThat(problems("worker", WEEK, "v1.36.8", false, keys.getPublic())).isEmpty();
    assertThat(document(keys.getPublic()).deviations()).isEmpty();
    assertThat(document(keys.getPublic()).html()).contains("one worker node lost: only simulated");

    Files.writeString(folder.page(), "edited");
    assertThat(problems("worker", WEEK, "v1.36.8", false, null)).contains("index.html was changed");
    Digests.write(folder.path());
    assertThat(problems("worker", WEEK, "v1.36.8", false, keys.getPublic()))
        .contains("SHA256SUMS was changed");
    assertThat(document(keys.getPublic()).html())
        .contains("one worker node lost: no signed run", "Repeat power on simulated");
  }

  @Test
  void an_earlier_pass_does_not_hide_a_failure() throws Exception {
    run(RIGHT);
    RunResult failed = run("[await-node: {node: worker-1, to: $version}]");
    assertThat(problems("worker", WEEK, "v1.36.8", false, null)).contains("the verdict is FAIL");
    assertThat(failed.folder().path().resolve("junit.xml"))
        .content()
        .contains("<failure type=\"FAIL\"");
    assertThat(RunSummary.of(failed).markdown())
        .hasSizeLessThanOrEqualTo(10)
        .anyMatch(line -> line.startsWith("- **FAIL**"));

    Path description = failed.folder().path().resolve("run.json");
    Files.writeString(description, Files.readString(description).replace("v1.36.8", "v1.35.1"));
    assertThat(problems("worker", WEEK, "v1.36.8", false, null)).contains("run.json was changed");

    Files.delete(description);
    assertThat(problems("worker", WEEK, "v1.36.8", false, null)).contains("cannot be read");
  }

  private AuditDocument document(PublicKey key) {
    List<CheckedRun> runs =
        SavedRuns.below(reports).runs().stream()
            .map(run -> CheckedRun.of(run, Optional.of(key)))
            .toList();
    return new AuditDocument(
        LocalDate.EPOCH, LocalDate.EPOCH, "shop", "team", key, runs, List.of(), List.of());
  }

  @Test
  void a_copy_is_no_second_run() throws Exception {
    Path original = run(RIGHT).folder().path();
    assertThat(
            CheckedRun.of(SavedRuns.below(reports).runs().get(0), Optional.empty())
                .inOwnFolder()
                .changes())
        .isEmpty();
    Files.move(original, original.resolveSibling("20990101T000000Z-1"));
    assertThat(
            CheckedRun.of(SavedRuns.below(reports).runs().get(0), Optional.empty())
                .inOwnFolder()
                .changes())
        .singleElement()
        .asString()
        .contains("a copy");
  }
}
