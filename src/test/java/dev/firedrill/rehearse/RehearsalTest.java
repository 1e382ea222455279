package dev.firedrill.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.backend.containers.images.ImageBuild;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.backend.twin.TwinControlPlane;
import dev.firedrill.backend.twin.TwinPrograms;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Version;
import dev.firedrill.rehearse.RehearsalResult.Answer;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.review.AuditedRequests;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.ObjectChange;
import dev.firedrill.run.ScratchRun;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses upgrades with the real programs of Kubernetes. */
@Tag("run")
class RehearsalTest {

  private static final Version FROM = Version.parse("v1.36.8");
  private static final Version TO = Version.parse("v1.37.3");
  private static final Path MANIFESTS = Path.of("src/test/resources/rehearse");

  private static TwinPrograms programs;

  @BeforeAll
  static void the_programs_are_on_this_computer() {
    programs = TwinPrograms.compiled(ImageBuild.cache());
    boolean complete =
        programs.releaseFor(FROM).isPresent()
            && programs.releaseFor(TO).isPresent()
            && programs.shared().keySet().containsAll(TwinControlPlane.SHARED);
    if (!complete) {
      String why = "run ./firedrill images programs %s %s first".formatted(FROM, TO);
      if (System.getenv("FIREDRILL_REQUIRE_CONTAINERS") != null) {
        Assertions.fail(why);
      }
      Assumptions.abort(why);
    }
  }

  private static RehearsalResult rehearsed(Path... manifests) throws IOException {
    return rehearsed(ClusterRehearsal.of(List.of(manifests)).on(3, FROM));
  }

  private static RehearsalResult rehearsed(ClusterRehearsal cluster) {
    try (ScratchRun run = new ScratchRun()) {
      return cluster.run(
          programs,
          List.of(FROM, TO),
          new MonotonicTimeSource(),
          copy -> run.context(copy, new KubeadmDistribution()),
          line -> {});
    }
  }

  @Test
  void a_sound_application_can_be_upgraded() throws IOException {
    RehearsalResult result = rehearsed(MANIFESTS.resolve("sound.yaml"));
    // The manifest relies on a PriorityClass of the cluster.
    assertThat(result.findings())
        .extracting(Finding::object)
        .containsExactly("Objects of kind PriorityClass");
    assertThat(result.answer()).isEqualTo(Answer.YES);
    assertThat(result.nodes()).allMatch(DrainedNode::drained).hasSize(4);
  }

  @Test
  void each_hazard_is_found() throws IOException {
    RehearsalResult result =
        rehearsed(MANIFESTS.resolve("sound.yaml"), MANIFESTS.resolve("hazards.yaml"));
    assertThat(result.findings())
        .filteredOn(finding -> finding.severity() == Severity.BLOCKER)
        .extracting(Finding::object)
        .containsExactlyInAnyOrder(
            "Pod bare/import",
            "PodDisruptionBudget budget/web",
            "PodDisruptionBudget two-budgets/front and web",
            "Deployment webhook/guard",
            "Deployment one-node/search",
            "StatefulSet volume/queue");
    assertThat(result.findings())
        .filteredOn(finding -> finding.severity() == Severity.WARNING)
        .extracting(Finding::object)
        .containsExactlyInAnyOrder(
            "PodDisruptionBudget daemonset/agent",
            "ValidatingWebhookConfiguration guard",
            "Deployment anti-affinity/cache",
            "Deployment room/render");
    assertThat(result.answer()).isEqualTo(Answer.NO);
  }

  @Test
  void the_account_of_the_documentation_can_read_all_and_changes_nothing(@TempDir Path folder)
      throws IOException {
    try (TwinControlPlane cluster =
        TwinControlPlane.start(programs, TO, "10.96.0.0/12", new MonotonicTimeSource())) {
      KubernetesClient admin = cluster.client();
      apply(admin, Path.of("clusters/rehearse/reader.yaml"));
      apply(admin, MANIFESTS.resolve("account.yaml"));
      TokenRequest token =
          admin
              .serviceAccounts()
              .inNamespace("kube-system")
              .withName("firedrill-reader")
              .tokenRequest();
      Config config =
          new ConfigBuilder(Config.empty())
              .withMasterUrl(admin.getMasterUrl().toString())
              .withCaCertFile(admin.getConfiguration().getCaCertFile())
              .withOauthToken(token.getStatus().getToken())
              .build();
      Map<String, String> before = versions(admin);
      Path saved = folder.resolve("saved.yaml");
      try (KubernetesClient reader = new KubernetesClientBuilder().withConfig(config).build()) {
        ClusterRehearsal.of(reader, false, line -> {}).save(saved, false);
      }
      assertThat(versions(admin)).isEqualTo(before);
      assertThat(Files.readString(saved))
          .contains("\"worker-9\"", "\"secrets (v1)\"", "\"configmaps (v1)\"")
          .doesNotContain("pods (v1)", "hidden-value");
    }
  }

  private static void apply(KubernetesClient client, Path file) throws IOException {
    try (InputStream text = Files.newInputStream(file)) {
      client.load(text).items().forEach(item -> client.resource(item).create());
    }
  }

  /** The version of each object, which every write changes. */
  private static Map<String, String> versions(KubernetesClient client) {
    Map<String, String> versions = new TreeMap<>();
    for (ServedKinds.Served kind : ServedKinds.read(client).preferred()) {
      if (kind.verbs().contains("list") && !kind.kind().equals("Lease")) {
        for (JsonNode item : ServedKinds.get(client, kind.all()).path("items")) {
          JsonNode metadata = item.path("metadata");
          versions.put(
              kind.kind() + metadata.path("namespace") + metadata.path("name"),
              metadata.path("resourceVersion").asText());
        }
      }
    }
    return versions;
  }

  @Test
  void policies_without_dns_are_refused_and_the_complete_ones_pass() throws IOException {
    assertThat(reviewed("policies.yaml").answer()).isEqualTo(Answer.YES);
    ReviewResult wrong = reviewed("policies-without-dns.yaml");
    assertThat(wrong.answer()).isEqualTo(Answer.NO);
    assertThat(wrong.findings().toString()).contains("DNS");
  }

  private static ReviewResult reviewed(String change) throws IOException {
    Path folder = Path.of("clusters/hardening");
    return ClusterRehearsal.of(List.of(folder.resolve("shop.yaml")))
        .on(3, TO)
        .review(programs, List.of(TO), new MonotonicTimeSource())
        .rehearse(
            new ObjectChange(
                ClusterRehearsal.of(List.of(folder.resolve(change))).objects(), List.of()),
            AuditedRequests.NONE);
  }

  @Test
  void eks_stops_at_a_budget_unless_forced_and_has_no_room_without_a_surge() throws IOException {
    ClusterRehearsal eks =
        ClusterRehearsal.of(
            List.of(Path.of("clusters/eks/objects.yaml"), MANIFESTS.resolve("eks-budget.yaml")));
    RehearsalResult blocked =
        rehearsed(eks.with(new EksUpdates(Map.of("search", "1,minimal"), false)));
    assertThat(blocked.findings())
        .filteredOn(each -> each.severity() == Severity.BLOCKER)
        .extracting(Finding::object)
        .containsExactlyInAnyOrder("PodDisruptionBudget default/web", "Deployment default/search");
    assertThat(blocked.findings().toString())
        .contains("PodEvictionFailure", "own-1", "default/reports");
    RehearsalResult forced = rehearsed(eks.with(new EksUpdates(Map.of("general", "100%"), true)));
    assertThat(forced.answer()).as("%s", forced).isEqualTo(Answer.YES);
  }
}
