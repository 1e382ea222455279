package dev.firedrill.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.explore.EditResult;
import dev.firedrill.run.FakeBackend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.cluster.SimulatedBackend;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.testing.NewestPair;
import dev.firedrill.verdict.Outcome;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FiredrillTest {

  private static final Path HOME = Path.of("").toAbsolutePath();
  private static final String UPGRADE = "upgrade";

  @TempDir Path folder;
  private final FakeBackend backend = new FakeBackend();
  private final StopSignal stop = new StopSignal();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private ProjectFiles home = new ProjectFiles(HOME);

  private int firedrill(String... args) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    Backends backends =
        new Backends(List.of(new SimulatedBackend(), SimulatedBackend.ofK3s(), backend));
    CommandLine line = Firedrill.commandLine(home, backends, stop);
    return line.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(args);
  }

  private int run(String... more) {
    String[] first = {"run", UPGRADE, "--backend", "fake", "--reports", folder.toString()};
    return firedrill(with(first, more));
  }

  private Path runFolder() throws IOException {
    try (Stream<Path> runs = Files.list(folder.resolve(UPGRADE))) {
      return runs.findFirst().orElseThrow();
    }
  }

  @Test
  void wrong_usage_has_exit_code_64() {
    assertThat(firedrill("run", "--colour", "red")).isEqualTo(64);
    assertThat(err.toString()).contains("see: firedrill run --help");
    assertThat(firedrill("lst")).isEqualTo(64);
    assertThat(err.toString()).contains("unknown command \"lst\"; did you mean \"list\"?");
  }

  @Test
  void only_firedrill_itself_has_a_version_option() {
    assertThat(firedrill("--version")).isZero();
    assertThat(firedrill("run", UPGRADE, "--version", "v1.33.1")).isEqualTo(64);
    assertThat(err.toString()).contains("unknown option \"--version\"", "use --from or --to");
    assertThat(firedrill("reports", "compare", "a", "b", "-V")).isEqualTo(64);
    assertThat(firedrill("lst", "--version")).isEqualTo(64);
    assertThat(firedrill("images", "list", "--version")).isEqualTo(64);
  }

  @Test
  void every_command_has_help() {
    assertThat(firedrill("help", "run")).isZero();
    assertThat(out.toString()).contains("Usage: firedrill run");
    assertThat(firedrill("engine", "--help")).isZero();
    assertThat(firedrill("images", "add", "--help")).isZero();
  }

  @Test
  void bash_completes_scenarios_and_the_values_of_options() throws IOException {
    assertThat(firedrill("completion")).isZero();
    Path script = Files.writeString(folder.resolve("completion"), out.toString());
    assertThat(completed(script, "run", "upgrade-s")).isEqualTo("upgrade-single");
    assertThat(completed(script, "run", UPGRADE, "--dry")).isEqualTo("--dry-run");
    assertThat(completed(script, "run", UPGRADE, "--backend", "f")).isEqualTo("fake");
    assertThat(completed(script, "certify", "--objectives", "wo")).isEqualTo("worker");
    assertThat(completed(script, "certify", "--backend", "f")).isEqualTo("fake");
    assertThat(completed(script, "replay", "la")).isEqualTo("latest");
  }

  /** Asks Bash for the completions of the last word. */
  private static String completed(Path script, String... words) throws IOException {
    String line = "firedrill " + String.join(" ", words);
    String question =
        "source %s; COMP_LINE='%s'; COMP_WORDS=(%s); COMP_CWORD=%d; _complete_firedrill;"
            + " echo ${COMPREPLY[*]}";
    Process bash =
        new ProcessBuilder("bash", "-c", question.formatted(script, line, line, words.length))
            .redirectError(Redirect.DISCARD)
            .start();
    return new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }

  @Test
  void list_fits_a_terminal() throws IOException {
    backend.obstacles = List.of("no engine");
    assertThat(firedrill("list")).isZero();
    assertThat(out.toString())
        .contains(UPGRADE, "etcd-quorum", "fake", "not available")
        .doesNotContain("wrong/", "regression/");
    assertThat(out.toString().lines()).allMatch(line -> line.length() <= 100);
    assertThat(firedrill("list", "--all")).isZero();
    assertThat(out.toString()).contains("wrong/skipped-minor", "regression/zero-byte-snapshots");
    assertThat(firedrill("list", "--output", "json")).isZero();
    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertThat(json.path("scenarios").findValuesAsText("name")).contains(UPGRADE);
    assertThat(json.path("backends").findValuesAsText("name"))
        .containsExactly("simulated", "simulated-k3s", "fake");
    assertThat(json.path("backends").findValuesAsText("usable"))
        .containsExactly("true", "true", "false");
  }

  @Test
  void dry_run_prints_every_step_with_its_changes() {
    backend.obstacles = List.of("no engine");
    assertThat(run("--dry-run")).isZero();
    assertThat(out.toString())
        .containsPattern(NewestPair.TO + " +[0-9.]+ to [0-9.]+ +all 5 nodes +not run yet")
        .contains("create-01-initialise-control-plane-cp-1", "change-02-upgrade-first")
        .contains("    node worker-2 gets the kubelet and kubectl of " + NewestPair.TO);
    assertThat(backend.asked).isEmpty();
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void etcd_stays_at_a_version_that_is_newer_than_the_one_of_kubeadm() {
    assertThat(run("--dry-run", "--from", "v1.29.14", "--to", "v1.31.14")).isZero();
    assertThat(out.toString())
        .containsPattern("v1.30.14 +3.5.16 +none")
        .containsPattern("v1.31.14 +3.5.16 to 3.5.24 +all");
  }

  @Test
  void default_backend_is_simulated() throws IOException {
    String scenario = Files.readString(HOME.resolve("scenarios/" + UPGRADE + ".yaml"));
    Path file = folder.resolve(UPGRADE + ".yaml");
    Files.writeString(file, scenario.replace("to: newest", "to: v9.9.9"));
    assertThat(firedrill("run", file.toString())).isEqualTo(64);
    assertThat(err.toString()).contains("to: v9.9.9 is unknown; the known versions are 1.29 to 1.");
  }

  @Test
  void an_upgrade_to_the_oldest_minor_version_is_one_error() {
    assertThat(firedrill("run", UPGRADE, "--to", "v1.29.3")).isEqualTo(64);
    assertThat(err.toString())
        .contains("version: no version before v1.29.3 is known; name the version at the start")
        .hasLineCount(1);
  }

  @Test
  void a_folder_that_cannot_be_created_is_one_error() throws IOException {
    String file = Files.createFile(folder.resolve("file")).toString();
    assertThat(firedrill("run", UPGRADE, "--backend", "fake", "--reports", file)).isEqualTo(64);
    assertThat(err.toString())
        .startsWith("firedrill: --reports: cannot write to the folder " + file)
        .hasLineCount(1);
    assertThat(run("--backup-store", file)).isEqualTo(64);
    assertThat(err.toString())
        .startsWith("firedrill: --backup-store: cannot write to the folder " + file)
        .hasLineCount(1);
    assertThat(backend.asked).doesNotContain("create");
  }

  @Test
  void an_unknown_version_is_one_error() {
    assertThat(run("--to", "v9.9.9")).isEqualTo(64);
    assertThat(err.toString())
        .startsWith("firedrill: --to: v9.9.9 is unknown; the known versions are 1.29 to 1.")
        .hasLineCount(1);
  }

  @Test
  void a_minor_version_is_the_newest_patch_release_also_on_k3s() {
    String[] upgrade = {"run", UPGRADE, "--backend", "simulated-k3s", "--dry-run", "--from"};
    assertThat(firedrill(with(upgrade, "1.30", "--to", "1.31"))).isZero();
    assertThat(out.toString()).contains("at v1.30.3+k3s1;").contains("v1.31.14+k3s1  3.5.13");
    assertThat(firedrill(with(upgrade, "1.31"))).isEqualTo(64);
    assertThat(err.toString())
        .contains("v1.32.13 is unknown for this distribution; the known releases are");
  }

  @Test
  void a_release_of_another_distribution_is_refused_before_a_dry_run_too() {
    for (String option : List.of("--dry-run", "--hold")) {
      assertThat(run("--from", "v1.29.4+k3s1", option)).isEqualTo(64);
      assertThat(err.toString())
          .contains("backend fake has no release v1.29.4+k3s1;")
          .hasLineCount(1);
    }
    assertThat(backend.asked).isEmpty();
  }

  private static String[] with(String[] first, String... more) {
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }

  @Test
  void reports_all_problems_and_starts_nothing() throws IOException {
    home = new ProjectFiles(folder);
    backend.problems = List.of("the subnet is taken", "the image is missing");
    Files.createDirectories(folder.resolve("scenarios"));
    Files.createDirectories(folder.resolve("clusters"));
    Files.copy(HOME.resolve("clusters/ha.yaml"), folder.resolve("clusters/ha.yaml"));
    Files.writeString(
        folder.resolve("scenarios/bad.yaml"),
        "name: bad\ncluster: ha\nversion: old\nchange: [drian]\nexpect: {verdict: pass}\n");
    assertThat(firedrill("run", "bad", "--backend", "fake")).isEqualTo(64);
    assertThat(err.toString())
        .contains("5 errors; nothing was started")
        .contains("bad.yaml:3: version: ", "bad.yaml:4: change[0]: unknown step \"drian\"")
        .contains("\"version\" is missing", "the subnet is taken", "the image is missing");
    assertThat(backend.asked).noneMatch(asked -> asked.equals("create"));
    assertThat(folder.resolve("reports")).doesNotExist();
  }

  @Test
  void valid_scenario_on_an_unsuitable_host_is_inconclusive() {
    backend.obstacles = List.of("no Docker engine answers");
    assertThat(run()).isEqualTo(2);
    assertThat(err.toString()).contains("no Docker engine answers");
    backend.obstacles = List.of();
    backend.problems = List.of("the image is missing");
    assertThat(run()).isEqualTo(2);
    assertThat(backend.asked)
        .containsExactly("problems of ha at [%s, %s]".formatted(NewestPair.FROM, NewestPair.TO));
  }

  @Test
  void unsupported_topology_is_reported_without_missing_images() {
    backend.unfit = List.of("it makes one machine alone");
    backend.problems = List.of("the image is missing");
    assertThat(run()).isEqualTo(64);
    assertThat(err.toString())
        .contains("not on backend fake: it makes one machine alone")
        .doesNotContain("the image is missing");
    assertThat(backend.asked).isEmpty();
    assertThat(firedrill("list")).isZero();
    assertThat(out.toString()).doesNotContain("one machine alone", "the image is missing");
  }

  @Test
  void privileged_is_supported_only_with_engine_up() {
    assertThat(firedrill("engine", "down", "--privileged")).isEqualTo(64);
    assertThat(err.toString()).contains("--privileged: not supported with engine down");
  }

  @Test
  void skipped_minor_version_needs_no_image() {
    backend.problems = List.of("stop here");
    firedrill("run", "wrong/skipped-minor", "--backend", "fake");
    assertThat(backend.asked).containsExactly("problems of single at [v1.29.4]");
  }

  @Test
  void internal_error_has_exit_code_70_and_a_report() throws IOException {
    assertThat(run("--seed", "7")).isEqualTo(70);
    assertThat(backend.asked).endsWith("create", "destroy");
    assertThat(out.toString())
        .contains(
            "versions   v1.36.8; no upgrade to v1.37.3 was observed", "took       not measured")
        .contains("data loss  not measured", "verdict    HARNESS_ERROR", "machines broke")
        .contains("seed 7", "report     ");
    assertThat(runFolder().resolve("index.html")).exists();
    assertThat(runFolder().resolve("verdict.json")).exists();
  }

  @Test
  void json_output_has_no_progress_lines() throws IOException {
    assertThat(run("--seed", "7", "--output", "json")).isEqualTo(70);
    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertThat(json.path("verdict").asText()).isEqualTo("HARNESS_ERROR");
    assertThat(json.path("seed").asLong()).isEqualTo(7);
    assertThat(json.path("folder").asText()).isEqualTo(runFolder().toString());
    assertThat(err.toString()).contains("creating the machines");
  }

  @Test
  void hold_keeps_the_machines() {
    assertThat(run("--hold")).isEqualTo(70);
    assertThat(backend.asked).doesNotContain("destroy");
    assertThat(out.toString()).contains("./firedrill clean");
  }

  @Test
  void stopped_run_removes_its_machines_and_is_inconclusive() {
    backend.onCreate = stop::request;
    assertThat(run()).isEqualTo(2);
    assertThat(backend.asked).endsWith("create", "destroy");
    assertThat(out.toString())
        .contains("stopped    the run was interrupted. Next: start it again")
        .contains("verdict    INCONCLUSIVE")
        .doesNotContain("\n  INCONCLUSIVE");
  }

  @Test
  void replay_gives_the_same_verdict() throws IOException {
    run();
    assertThat(firedrill("replay", runFolder().toString())).isEqualTo(70);
    assertThat(out.toString()).contains("verdict    HARNESS_ERROR, equal to the saved verdict");
  }

  @Test
  void replay_reports_a_different_verdict() throws IOException {
    run();
    Files.writeString(
        runFolder().resolve("verdict.json"), "{\"outcome\":\"INCONCLUSIVE\",\"findings\":[]}");
    assertThat(firedrill("replay", runFolder().toString())).isEqualTo(70);
    assertThat(out.toString())
        .contains(
            "different from the saved verdict",
            "the outcome is HARNESS_ERROR, it was INCONCLUSIVE");
  }

  @Test
  void replay_refuses_a_folder_without_a_run() {
    assertThat(firedrill("replay", folder.resolve("nothing").toString())).isEqualTo(64);
  }

  @Test
  void resume_needs_an_unfinished_run() throws IOException {
    assertThat(run("--resume")).isEqualTo(64);
    assertThat(err.toString()).contains("no unfinished run of " + UPGRADE);
    run();
    assertThat(run("--resume")).isEqualTo(64);
    assertThat(run("--resume", runFolder().toString())).isEqualTo(64);
    assertThat(err.toString()).contains("the run is complete and has a verdict");
  }

  @Test
  void resume_refuses_another_scenario_or_backend() throws IOException {
    run();
    Files.delete(runFolder().resolve("verdict.json"));
    String dir = runFolder().toString();
    assertThat(firedrill("run", "upgrade-single", "--backend", "fake", "--resume", dir))
        .isEqualTo(64);
    assertThat(err.toString())
        .contains("the scenario file has changed")
        .contains("the topology file has changed");
  }

  @Test
  void killed_run_is_resumed_in_its_folder() throws IOException {
    run();
    Files.delete(runFolder().resolve("verdict.json"));
    assertThat(run("--resume")).isEqualTo(70);
    assertThat(out.toString()).contains("resuming the interrupted run");
    try (Stream<Path> runs = Files.list(folder.resolve(UPGRADE))) {
      assertThat(runs).hasSize(1);
    }
  }

  @Test
  void interrupted_mutate_is_inconclusive_and_has_only_completed_runs() {
    stop.request();
    assertThat(firedrill("mutate", "drain-for-maintenance")).isEqualTo(2);
    assertThat(out.toString())
        .containsPattern("\\d+ mistakes, with one run for each")
        .contains("Necessary: the run does not pass (0 of 0)")
        .containsPattern("stopped +the command was interrupted after 0 of \\d+ runs. Next: start");
    EditResult necessary = new EditResult("without drain", Outcome.FAIL, "", List.of());
    assertThat(new MutateCommand.Mutations("x", 1, List.of(necessary)).exitCode()).isZero();
    assertThat(new MutateCommand.Mutations("x", 2, List.of(necessary)).exitCode()).isEqualTo(2);
  }
}
