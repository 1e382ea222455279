package dev.firedrill.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.node.AwaitNode;
import dev.firedrill.operations.node.DrainGround;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.PodRemoval;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Problems of a drain that the preflight finds before the first one. */
class DrainPreflightTest {

  private static final String ON_WORKER = "nodeSelector: {disk: fast}\n";

  @TempDir private Path folder;
  private DrainGround ground;

  @BeforeEach
  void start() {
    ground = DrainGround.in(folder);
  }

  private String checked() {
    return checked(DrainOptions.NONE);
  }

  private String checked(DrainOptions options) {
    OperationContext context = ground.context();
    Checks checks = new Checks(context);
    new DrainPreflight(context, checks, options).check();
    return checks.conclude("checking", "wait");
  }

  private void label(NodeName node) {
    ground
        .client()
        .nodes()
        .withName(node.value())
        .edit(
            found -> {
              found.getMetadata().getLabels().put("disk", "fast");
              return found;
            });
  }

  @Test
  void a_new_budget_is_counted_first() {
    ground.deploy("web", 2, "");
    ground.budget("web", "web", "minAvailable: 1");
    Instant before = ground.context().now();
    assertThat(checked()).endsWith("checks passed");
    assertThat(Duration.between(before, ground.context().now()))
        .isPositive()
        .isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void a_budget_that_stays_uncounted_is_reported() {
    String pod = PodRemoval.name(ground.deploy("web", 1, "").get(0));
    ground
        .context()
        .shell(new NodeName("cp-1"))
        .run(RequiredCommand.remove("/etc/kubernetes/manifests/kube-controller-manager.yaml"));
    ground.context().cluster().time().sleep(Duration.ofSeconds(40));
    ground.budget("web", "web", "minAvailable: 1");
    assertThatThrownBy(this::checked)
        .isInstanceOf(OperationFailed.class)
        .hasMessageContaining("eviction of pod " + pod)
        .hasMessageContaining("The disruption budget web is still being processed by the server");
  }

  @Test
  void a_pod_with_two_budgets_is_named_with_both() {
    String pod = PodRemoval.name(ground.deploy("web", 1, "").get(0));
    ground.budget("web", "web", "maxUnavailable: 1");
    ground.budget("web-strict", "web", "maxUnavailable: 1");
    assertThatThrownBy(this::checked)
        .hasMessageContaining(
            "eviction of pod %s: expected the API server to permit it, observed its answer: This pod"
                    .formatted(pod)
                + " has more than one PodDisruptionBudget, which the eviction subresource does not"
                + " support: web and web-strict");
  }

  @Test
  void a_pod_that_is_never_ready_may_go_if_its_budget_always_allows_it() {
    ground.deployUnready("web", 1);
    ground.budget("web", "web", "minAvailable: 1\nunhealthyPodEvictionPolicy: AlwaysAllow\n");
    assertThat(checked()).contains("checks passed\nadvice: the pods [default/web-");
  }

  @Test
  void a_pod_that_is_never_ready_must_stay_by_default() {
    ground.deployUnready("web", 1);
    ground.budget("web", "web", "minAvailable: 1");
    assertThatThrownBy(this::checked)
        .hasMessageContaining("The disruption budget web needs 1 healthy pods and has 0 currently");
  }

  @Test
  void pods_and_data_are_only_lost_with_the_options() {
    String cache =
        PodRemoval.name(
            ground.deploy("cache", 1, "volumes: [{name: scratch, emptyDir: {}}]\n").get(0));
    ground.createPod("debug");
    assertThatThrownBy(this::checked)
        .hasMessageContaining("controller of pod default/debug: expected one that creates the pod")
        .hasMessageContaining("--force-drain")
        .hasMessageContaining("emptyDir volumes of pod " + cache + ": expected none")
        .hasMessageContaining("--delete-emptydir-data");
    assertThat(checked(DrainOptions.ALL)).endsWith("checks passed");
  }

  @Test
  void a_budget_for_pods_that_can_run_on_one_node_only_fails() {
    label(DrainGround.WORKER);
    ground.deploy("db", 2, ON_WORKER);
    ground.budget("db", "db", "minAvailable: 1");
    assertThatThrownBy(this::checked)
        .hasMessageContaining("a drain of node worker-1 that cannot end");

    label(new NodeName("worker-2"));
    assertThat(checked()).endsWith("checks passed");
  }

  @Test
  void a_pod_that_can_run_on_one_node_only_is_advice() {
    label(DrainGround.WORKER);
    String pod = PodRemoval.name(ground.deploy("db", 1, ON_WORKER).get(0));
    assertThat(checked())
        .contains(
            "node worker-1: no other node can run %s (nodeSelector {disk=fast}); these pods are"
                    .formatted(pod)
                + " Pending while the node is drained");

    label(new NodeName("worker-2"));
    assertThat(checked()).endsWith("checks passed");
  }

  @Test
  void a_pod_with_a_local_volume_is_advice() {
    ground.create(
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk-1}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          local: {path: /disks/1}
          claimRef: {namespace: default, name: data}
          nodeAffinity:
            required:
              nodeSelectorTerms:
                - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data, namespace: default}
        spec:
          volumeName: disk-1
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
        """);
    ground.deploy(
        "db",
        1,
        """
        nodeSelector: {kubernetes.io/hostname: worker-1}
        volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
        """);
    assertThat(checked()).contains("the volume of claim data");
  }

  @Test
  void only_pods_that_failed_before_are_not_awaited() {
    Pod broken = ground.deployUnready("broken", 2).get(0);
    AwaitNode await =
        new AwaitNode(new NodeName(broken.getSpec().getNodeName()), Version.parse("v1.34.4"));
    assertThat(checked()).contains("does not wait for these pods");
    assertThat(await.run(ground.context())).contains("is Ready");

    ground.deployUnready("later", 4);
    assertThatThrownBy(() -> await.run(ground.context()))
        .hasMessageContaining("default/later-")
        .hasMessageNotContaining("default/broken-");
  }
}
