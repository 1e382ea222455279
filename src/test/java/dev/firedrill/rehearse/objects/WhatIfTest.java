package dev.firedrill.rehearse.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.NodeName;
import dev.firedrill.review.ApiObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WhatIfTest {

  private static final ClusterObjects CLUSTER =
      TestObjects.of(
          TestObjects.node("worker-2", "a", false),
          TestObjects.node("worker-1", "b", false),
          TestObjects.node("cp-1", "b", true),
          TestObjects.pod("web-1-a", "worker-1", 40),
          TestObjects.pod("web-1-b", "worker-2", 20),
          TestObjects.web()[0],
          TestObjects.web()[1]);

  private static List<String> titles(WhatIf change) {
    return change.of(CLUSTER).objects().stream().map(ApiObject::title).toList();
  }

  @Test
  void a_lost_node_takes_its_pods_along() {
    assertThat(titles(new WhatIf(List.of("worker-1"), List.of(), Map.of(), 0)))
        .contains("Node worker-2", "Pod shop/web-1-b")
        .doesNotContain("Node worker-1", "Pod shop/web-1-a");
    assertThat(titles(new WhatIf(List.of(), List.of("a"), Map.of(), 0)))
        .contains("Node worker-1", "Node cp-1")
        .doesNotContain("Node worker-2", "Pod shop/web-1-b");
  }

  @Test
  void a_cluster_without_its_control_plane_cannot_be_upgraded() {
    assertThatThrownBy(() -> titles(new WhatIf(List.of(), List.of("b"), Map.of(), 0)))
        .hasMessageContaining("0 of 1 control plane nodes are left: etcd has no quorum");
  }

  @Test
  void replicas_are_changed_and_nodes_are_added() {
    ClusterObjects changed = new WhatIf(List.of(), List.of(), Map.of("shop/web", 7), 2).of(CLUSTER);
    assertThat(changed.of("Deployment"))
        .allMatch(each -> each.spec().path("replicas").asInt() == 7);
    assertThat(Nodes.workersByZone(changed))
        .containsExactly(
            List.of(new NodeName("surge-2"), new NodeName("worker-2")),
            List.of(new NodeName("surge-1"), new NodeName("worker-1")));
  }

  @Test
  void everything_that_the_cluster_lacks_is_named_at_once() {
    WhatIf change = new WhatIf(List.of("worker-9"), List.of("z"), Map.of("shop/db", 2), 0);
    assertThatThrownBy(() -> change.of(CLUSTER))
        .hasMessageContaining("no node worker-9; it has [cp-1, worker-1, worker-2]")
        .hasMessageContaining("no zone z; it has [a, b]")
        .hasMessageContaining("no Deployment or StatefulSet shop/db; it has [shop/web]");
  }

  @Test
  void the_quickest_pod_says_how_long_a_workload_needs_at_home() {
    HomeReadiness home = HomeReadiness.of(CLUSTER);
    assertThat(home.longerThanInTheCopy("Deployment shop/web")).isEqualTo(Duration.ofMillis(19500));
    assertThat(home.longerThanInTheCopy("Deployment shop/db")).isEqualTo(Duration.ofMillis(9500));
  }
}
