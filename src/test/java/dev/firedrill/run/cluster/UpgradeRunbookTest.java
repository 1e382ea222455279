package dev.firedrill.run.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.Seed;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.FakeBackend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunFactory;
import dev.firedrill.scenario.PlannedStep;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.ScenarioFile;
import dev.firedrill.scenario.ScenarioLibrary;
import dev.firedrill.scenario.TopologyFile;
import dev.firedrill.scenario.VersionChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeRunbookTest {

  private static final ProjectFiles HOME = new ProjectFiles(Path.of("").toAbsolutePath());
  private static final Version FROM = Version.parse("v1.29.4");
  private static final Version TO = Version.parse("v1.30.4");

  @TempDir Path folder;

  private static Scenario rehearsed(String name) {
    ScenarioLibrary library = HOME.library().choosing(new VersionChoice(FROM, TO, false));
    return ScenarioFile.read(library.scenario(name), library).require();
  }

  private static UpgradeRunbook of(String cluster) {
    return of(cluster, DrainOptions.NONE);
  }

  private static UpgradeRunbook of(String cluster, DrainOptions drains) {
    Topology topology = TopologyFile.read(Path.of("clusters/" + cluster + ".yaml"));
    return new UpgradeRunbook(HOME, "kubeadm", topology, drains);
  }

  private static List<String> steps(Scenario scenario) {
    return scenario.steps().stream()
        .map((PlannedStep step) -> step.phase() + " " + step.id() + " " + step.written())
        .toList();
  }

  @Test
  void runbook_has_the_steps_of_the_scenario() {
    Scenario single = of("single").of(FROM, TO);
    Scenario ha = of("ha").of(FROM, TO);
    assertThat(steps(single)).isEqualTo(steps(rehearsed("upgrade-single")));
    assertThat(steps(ha)).isEqualTo(steps(rehearsed("upgrade")));
    assertThat(single.expectations().apiLongestGap()).isEqualTo(Duration.ofMinutes(2));
    assertThat(ha.expectations().apiLongestGap()).isEqualTo(Duration.ofSeconds(10));
    assertThat(ha.expectations().backupBeforeChange()).isTrue();
    assertThat(ha.version()).isEqualTo(FROM);
  }

  @Test
  void runbook_has_no_load() {
    Scenario ha = of("ha").of(FROM, TO);
    assertThat(ha.load().httpPerSecond()).isZero();
    assertThat(ha.load().ledgerPerSecond()).isZero();
  }

  @Test
  void run_folder_contains_the_runbook() throws IOException {
    Scenario begun = of("ha").of(FROM, TO);
    Path kept = Files.writeString(folder.resolve("scenario.yaml"), begun.source());
    Scenario again = of("ha").read(kept);
    assertThat(steps(again)).isEqualTo(steps(begun));
    assertThat(again.source()).isEqualTo(begun.source());
  }

  private Path written(String more) throws IOException {
    return Files.writeString(
        folder.resolve("upgrade.yaml"),
        """
        name: upgrade
        description: One node at a time.
        cluster: prod
        version: v1.29.4
        to: v1.30.4
        before: [preflight, back-up-etcd]
        change:
          - use: upgrade-control-planes
          - for-each:
              nodes: [worker-2, worker-1]
              steps:
                - use: upgrade-worker
          - verify-cluster
        expect: {verdict: pass}
        """
            + more);
  }

  @Test
  void rehearsed_runbook_runs_on_the_nodes_of_the_inventory() throws IOException {
    Scenario runbook = of("ha").rehearsed(written(""), FROM);
    assertThat(runbook.topology().workers()).hasSize(2);
    assertThat(runbook.name()).isEqualTo("ha");
    assertThat(steps(runbook)).anyMatch(step -> step.contains("drain-worker-2"));
    assertThat(of("ha").rehearsed(written(""), TO)).isEqualTo(runbook);
  }

  @Test
  void drain_options_count_for_the_preflight_and_all_drains() throws IOException {
    UpgradeRunbook permitted = of("ha", new DrainOptions(true, false));
    Scenario begun = permitted.of(FROM, TO);
    for (Scenario scenario : List.of(begun, permitted.rehearsed(written(""), FROM))) {
      assertThat(scenario.steps())
          .filteredOn(step -> List.of("preflight", "drain").contains(step.definition().name()))
          .hasSizeGreaterThan(2)
          .allSatisfy(
              step ->
                  assertThat(step.written())
                      .containsEntry("force", "true")
                      .containsEntry("delete-emptydir-data", "false"));
    }
    Path kept = Files.writeString(folder.resolve("scenario.yaml"), begun.source());
    assertThat(steps(of("ha").read(kept))).isEqualTo(steps(begun));
    assertThatThrownBy(() -> permitted.rehearsed(written("drain-options: {force: false}\n"), FROM))
        .hasMessageContaining("drain-options");
  }

  @Test
  void runbook_for_another_cluster_is_refused() throws IOException {
    Path file =
        written(
            """
            workload: {http: 10/s}
            schedule: {seed: 1, faults: [crash-harness: {step: before-01-preflight}]}
            """);
    assertThatThrownBy(() -> of("ha").rehearsed(file, Version.parse("v1.28.1")))
        .isInstanceOfSatisfying(
            CommandRefused.class,
            refused ->
                assertThat(refused.reasons())
                    .hasSize(3)
                    .anyMatch(reason -> reason.contains("API servers of cluster ha have version"))
                    .anyMatch(reason -> reason.contains("contains faults"))
                    .anyMatch(reason -> reason.contains("contains a workload")));
    assertThatThrownBy(() -> of("single").rehearsed(written(""), FROM))
        .hasMessageContaining("worker-2");
  }

  @Test
  void plan_does_not_create_an_existing_cluster() {
    Scenario ha = of("ha").of(FROM, TO);
    FakeBackend backend = new FakeBackend();
    assertThat(RunFactory.plan(ha, backend, new Seed(0)).steps())
        .hasSizeGreaterThan(ha.steps().size());
    backend.makesClusters = false;
    assertThat(RunFactory.plan(ha, backend, new Seed(0)).steps()).isEqualTo(ha.steps());
  }

  @Test
  void workers_alone_follow_their_control_plane() {
    assertThat(steps(of("ha").ofWorkers(TO, TO)))
        .filteredOn(step -> step.contains("-drain-"))
        .hasSize(2)
        .allMatch(step -> step.contains("drain-worker-"));
    assertThatThrownBy(() -> of("ha").ofWorkers(FROM, TO))
        .hasMessageContaining("have version v1.29.4, not v1.30.4");
  }

  @Test
  void the_api_may_have_a_gap_without_a_load_balancer() {
    assertThat(of("no-load-balancer").of(FROM, TO).expectations().apiLongestGap())
        .isEqualTo(Duration.ofMinutes(2));
  }

  @Test
  void an_existing_k3s_cluster_can_have_any_known_minor_version() {
    Version to = Version.parse("v1.36.2+k3s2");
    UpgradeRunbook k3s =
        new UpgradeRunbook(
            HOME, "k3s", TopologyFile.read(Path.of("clusters/ha.yaml")), DrainOptions.NONE);
    assertThat(k3s.of(Version.parse("v1.35.1+k3s1"), to).expectations().version()).isEqualTo(to);
  }

  @Test
  void a_runbook_that_cannot_pass_is_refused_before_its_start() throws IOException {
    Path file = written("");
    Files.writeString(
        file, Files.readString(file).replace("worker-2, ", "").replace("- verify-cluster", ""));
    assertThatThrownBy(() -> of("ha").rehearsed(file, FROM))
        .hasMessageContaining("does not upgrade [worker-2]")
        .hasMessageContaining("has no step verify-cluster");

    Files.writeString(
        file,
        Files.readString(Path.of("scenarios/regression/workers-upgraded-later.yaml"))
            .replaceFirst("workload:.*", ""));
    assertThat(of("single").rehearsed(file, Version.parse("v1.35.12")).steps()).isNotEmpty();
  }

  @Test
  void a_runbook_cannot_age_the_certificates_of_an_existing_cluster() throws IOException {
    assertThatThrownBy(() -> of("ha").rehearsed(written("certificates-left: 9d"), FROM))
        .hasMessageContaining("sets up a new cluster");
  }
}
