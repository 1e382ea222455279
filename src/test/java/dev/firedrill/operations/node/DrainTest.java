package dev.firedrill.operations.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationFailed;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drains that {@code kubectl drain} refuses, and drains that the API server refuses. */
class DrainTest {

  private static final String ON_WORKER = "nodeSelector: {kubernetes.io/hostname: worker-1}\n";
  private static final String EMPTY_DIR = "volumes: [{name: scratch, emptyDir: {}}]\n";

  @TempDir private Path folder;
  private DrainGround ground;

  @BeforeEach
  void start() {
    ground = DrainGround.in(folder);
  }

  private String drain(DrainOptions options) {
    return new Drain(DrainGround.WORKER, Duration.ofMinutes(5), false, options)
        .run(ground.context());
  }

  private boolean isCordoned() {
    return NodeObjects.isCordoned(
        NodeObjects.find(ground.client(), DrainGround.WORKER).orElseThrow());
  }

  private static boolean isTerminating(Pod pod) {
    return pod.getMetadata().getDeletionTimestamp() != null;
  }

  @Test
  void pods_of_controllers_and_of_the_system_are_drained_without_options() {
    ground.deploy("web", 2, ON_WORKER);
    assertThat(drain(DrainOptions.NONE)).contains("node worker-1 is drained");
    assertThat(isCordoned()).isTrue();
  }

  @Test
  void the_last_dns_pod_stays_until_another_one_is_ready() {
    var dns = ground.client().pods().inNamespace("kube-system").withLabel("k8s-app", "kube-dns");
    List<NodeName> others = List.of(new NodeName("cp-1"), new NodeName("worker-2"));
    others.forEach(
        node ->
            new Drain(node, Duration.ofMinutes(5), false, DrainOptions.NONE).run(ground.context()));
    others.forEach(node -> new Uncordon(node).run(ground.context()));
    ground.context().cluster().time().sleep(Duration.ofMinutes(1));
    assertThat(dns.list().getItems()).extracting("spec.nodeName").containsOnly("worker-1");
    List<Long> ready = new ArrayList<>();
    for (int tenth = 1; tenth < 200; tenth++) {
      ground.after(
          Duration.ofMillis(100L * tenth),
          () ->
              ready.add(
                  dns.list().getItems().stream()
                      .filter(pod -> !isTerminating(pod) && Readiness.isPodReady(pod))
                      .count()));
    }
    assertThat(drain(DrainOptions.NONE)).doesNotContain("DNS");
    assertThat(ready).contains(1L).doesNotContain(0L);
  }

  @Test
  void a_dns_pod_without_another_node_is_evicted_with_advice() {
    String last = "";
    for (NodeName node : ground.context().cluster().topology().nodes()) {
      last = new Drain(node, Duration.ofMinutes(5), false, DrainOptions.NONE).run(ground.context());
    }
    assertThat(last).contains("this drain evicted the last ready DNS pod");
  }

  @Test
  void a_drain_names_the_budget_for_which_it_waited() {
    ground.deploy("web", 1, ON_WORKER);
    ground.budget("web", "web", "minAvailable: 1");
    ground.after(
        Duration.ofSeconds(90),
        () ->
            ground
                .client()
                .policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace("default")
                .withName("web")
                .delete());
    assertThat(drain(DrainOptions.NONE))
        .containsPattern("is drained, .*; waited 1 min \\d+ s for PodDisruptionBudget default/web");
  }

  @Test
  void a_pod_without_a_controller_is_only_deleted_with_force() {
    ground.deploy("web", 1, ON_WORKER);
    ground.createPod("debug");
    assertThatThrownBy(() -> drain(new DrainOptions(false, true)))
        .isInstanceOf(OperationFailed.class)
        .hasMessageContaining("pods that no controller creates again: default/debug.")
        .hasMessageContaining("--force-drain");
    assertThat(isCordoned()).isFalse();
    assertThat(ground.pods("web")).noneMatch(DrainTest::isTerminating);

    assertThat(drain(new DrainOptions(true, false))).contains("is drained");
    assertThat(ground.pods("debug")).isEmpty();
  }

  @Test
  void data_in_an_emptydir_volume_is_only_deleted_with_the_option() {
    String pod = PodRemoval.name(ground.deploy("cache", 1, ON_WORKER + EMPTY_DIR).get(0));
    assertThatThrownBy(() -> drain(new DrainOptions(true, false)))
        .hasMessageContaining("pods with data in emptyDir volumes: " + pod + ".")
        .hasMessageContaining("--delete-emptydir-data");
    assertThat(ground.pods("cache")).noneMatch(DrainTest::isTerminating);

    assertThat(drain(new DrainOptions(false, true))).contains("is drained");
  }

  @Test
  void a_pod_with_two_budgets_ends_the_drain_at_once() {
    List<Pod> pods = ground.deploy("web", 2, ON_WORKER);
    ground.budget("web", "web", "minAvailable: 1");
    ground.budget("web-strict", "web", "maxUnavailable: 1");
    Instant start = ground.context().now();
    assertThatThrownBy(() -> drain(DrainOptions.NONE))
        .hasMessageContaining(
            "pod %s cannot be evicted; the API server answers: This pod has more than one"
                    .formatted(PodRemoval.name(pods.get(0)))
                + " PodDisruptionBudget, which the eviction subresource does not support:"
                + " web and web-strict")
        .hasMessageContaining("let only one PodDisruptionBudget select each of these pods");
    assertThat(Duration.between(start, ground.context().now())).isLessThan(Duration.ofMinutes(1));
    assertThat(isCordoned()).isFalse();
  }

  @Test
  void an_exhausted_budget_is_named_with_its_numbers() {
    ground.deploy("web", 1, ON_WORKER);
    ground.budget("web", "web", "minAvailable: 1");
    assertThatThrownBy(() -> drain(DrainOptions.NONE))
        .hasMessageContaining(
            "the API server answers: Cannot evict pod as it would violate the pod's disruption"
                + " budget. The disruption budget web needs 1 healthy pods and has 1 currently");
  }
}
