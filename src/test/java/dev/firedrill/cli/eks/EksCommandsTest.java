package dev.firedrill.cli.eks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.cli.Firedrill;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("run")
class EksCommandsTest {
  @TempDir Path folder;

  private record Result(int exitCode, String out, String err) {}

  private static Result firedrill(String line) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Firedrill.run(new PrintWriter(out), new PrintWriter(err), line.split(" "));
    return new Result(exitCode, out.toString(), err.toString());
  }

  private static String succeeded(String line) {
    Result result = firedrill(line);
    assertThat(result.exitCode()).as(result.toString()).isZero();
    return result.out();
  }

  static Stream<Path> scenarios() throws IOException {
    return Files.list(Path.of("scenarios/eks"))
        .filter(file -> file.toString().endsWith(".yaml"))
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  void each_scenario_has_its_expected_verdict_also_in_a_replay(Path file) throws IOException {
    Result result =
        firedrill(
            "run %s --backend eks-simulated --seed 1 --output json --reports %s"
                .formatted(file, folder));
    JsonNode summary = new ObjectMapper().readTree(result.out());
    assertThat(summary.path("asExpected").asBoolean()).as(result.toString()).isTrue();
    assertThat(result.exitCode()).isEqualTo(file.toString().contains("wrong-") ? 1 : 0);
    assertThat(Path.of(summary.path("report").asText()))
        .content()
        .contains("add-on kube-proxy", "Simulated");
    assertThat(firedrill("replay " + summary.path("folder").asText()).out())
        .contains("equal to the saved verdict");
  }

  @Test
  void invalid_input_gets_all_its_problems_and_starts_nothing() throws IOException {
    Files.writeString(
        folder.resolve("own.yaml"),
        "{name: own, region: x, version: new, subnets: [subnet-1], node-groups: {a: {nodes: 451}}}");
    Path file =
        Files.writeString(
            folder.resolve("s.yaml"),
            "{name: s, cluster: own.yaml, change: [upgrade-addons, preflight: {force: true}], simulate: {blocking-budget: b}}");
    Result result =
        firedrill(
            "run %s --backend eks-simulated --reports %s"
                .formatted(file, folder.resolve("reports")));
    assertThat(result.exitCode()).isEqualTo(64);
    assertThat(result.err())
        .contains(
            "region:",
            "version:",
            "\"role\" is missing",
            "at least 2 subnets",
            "a.nodes",
            "did you mean",
            "force: unknown key",
            "blocking-budget");
    assertThat(folder.resolve("reports")).doesNotExist();
    assertThat(
            firedrill("eks upgrade a/b --to x --conflicts y --endpoint z --kubeconfig none").err())
        .contains("5 errors");
  }

  @Test
  void a_cluster_of_your_own_changes_only_after_the_confirmation() throws IOException {
    AtomicLong hours = new AtomicLong();
    List<String> calls = new CopyOnWriteArrayList<>();
    List<String> credentials = List.of("aws.accessKeyId", "aws.secretAccessKey");
    credentials.forEach(key -> System.setProperty(key, "any"));
    try (SimulatedEks eks =
        new SimulatedEks(
            0, () -> Instant.EPOCH.plus(Duration.ofHours(hours.incrementAndGet())), Hazards.NONE)) {
      eks.onExchange(exchange -> calls.add(exchange.operation()));
      Path kubeconfig =
          Files.writeString(
              folder.resolve("kubeconfig"), SimulateCommand.KUBECONFIG.formatted(eks.endpoint()));
      String create = "eks create clusters/eks/shop.yaml --endpoint " + eks.endpoint();
      String cluster =
          " shop --to 1.37 --region us-east-1 --kubeconfig %s --endpoint %s"
              .formatted(kubeconfig, eks.endpoint());
      String upgrade = "eks upgrade" + cluster + " --reports " + folder;
      assertThat(succeeded(create)).contains("CreateCluster(", "nothing was changed");
      succeeded(create + " --yes --dry-run");
      assertThat(firedrill("eks preflight" + cluster).exitCode()).isEqualTo(2);
      succeeded(create + " --yes");
      calls.clear();
      assertThat(succeeded("eks preflight" + cluster)).contains("checks passed");
      assertThat(succeeded(upgrade)).contains("UpdateClusterVersion(", "nothing was changed");
      assertThat(succeeded(upgrade + " --yes --dry-run"))
          .contains("read  DescribeSubnets(", "UpdateAddon(", "Eviction");
      assertThat(calls).allMatch(call -> call.matches(".*(Describe|List).*"));
      assertThat(succeeded(upgrade + " --yes")).contains("PASS", "eks-simulated");
      calls.clear();
      assertThat(succeeded(upgrade + " --yes")).contains("PASS");
      assertThat(calls).allMatch(call -> call.matches(".*(Describe|List).*"));
    } finally {
      credentials.forEach(System::clearProperty);
    }
  }
}
