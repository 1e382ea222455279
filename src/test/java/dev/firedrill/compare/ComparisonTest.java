package dev.firedrill.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.cli.Firedrill;
import dev.firedrill.model.Seed;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.cluster.SimulatedBackend;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.verdict.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonTest {

  private static final ProjectFiles HOME = ProjectFiles.find();
  private static final String SCENARIO =
      """
    name: upgrade
    description: A short run with the name of the upgrade.
    cluster: single
    version: newest
    workload: {http: 10/s, ledger: 2/s}
    change: [%s]
    converge: 10s
    expect: {verdict: pass}
    """;

  @TempDir Path reports;

  @Test
  void missing_runs_are_never_a_pass() {
    Path page = reports.resolve("new/page.md");
    PrintWriter out = new PrintWriter(new StringWriter());

    assertThat(
            Firedrill.run(
                out,
                out,
                "compare",
                "--saved",
                "--reports",
                reports.toString(),
                "--page",
                page.toString()))
        .isEqualTo(2);
    assertThat(page)
        .content()
        .contains("| simulated-rke2 | - | no run saved |", "rke2 keeps its CAs")
        .doesNotContain("PASS", "@");
  }

  @Test
  void an_older_pass_hides_no_failed_interrupted_or_damaged_run() throws IOException {
    String passed =
        run("defragment-etcd, verify-etcd, {verify-cluster: {to: $version}}", 1)
            .path()
            .getFileName()
            .toString();
    assertThat(new Comparison(HOME, reports).text())
        .containsPattern("PASS .*\\(simulated\\).*upgrade/" + passed)
        .contains("`verify-etcd`");

    RunFolder failed = run("restore-etcd", 2);
    assertThat(new Comparison(HOME, reports).outcome()).isEqualTo(Outcome.FAIL);

    Files.delete(failed.verdictFile());
    assertThat(new Comparison(HOME, reports).text()).contains("interrupted").doesNotContain("PASS");

    Files.writeString(failed.path().resolve("run.json"), "torn");
    assertThatThrownBy(() -> new Comparison(HOME, reports)).isInstanceOf(CommandRefused.class);
  }

  @Test
  void each_time_in_the_saved_page_names_its_run() throws IOException {
    List<String> page = Files.readAllLines(HOME.path().resolve("docs/comparison.md"));

    assertThat(page).noneMatch(line -> line.contains("no run saved"));
    assertThat(page)
        .filteredOn(line -> line.matches(".*\\d (ms|s|min|h)\\b.*"))
        .hasSizeGreaterThan(20)
        .allMatch(line -> line.matches(".*/\\d{8}T\\d{6}Z-\\d+` \\|"))
        .filteredOn(line -> line.contains("simulated"))
        .allMatch(line -> line.contains("(simulated)"));
  }

  private RunFolder run(String step, long seed) {
    Backend backend = new SimulatedBackend();
    return new RunFactory(HOME, backend, new StopSignal(), line -> {})
        .fresh(
            new RunPrerequisites(HOME, backend).readyFromText(SCENARIO.formatted(step)),
            Optional.of(new Seed(seed)),
            reports)
        .run(false)
        .folder();
  }
}
