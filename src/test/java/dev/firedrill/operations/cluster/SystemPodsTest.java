package dev.firedrill.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.testing.FakeApi;
import dev.firedrill.testing.FakeApi.Reply;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodListBuilder;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SystemPodsTest {

  private List<Pod> pods = List.of();
  private final FakeApi api =
      new FakeApi(
          request ->
              Reply.ok(
                  new PodListBuilder()
                      .withItems(request.path().contains("kube-system") ? pods : List.of())
                      .build()));

  @AfterEach
  void stop() {
    api.close();
  }

  private Poll<Integer> look() {
    return SystemPods.ready(api.client(), pod -> false).look().get();
  }

  @Test
  void a_pod_that_is_not_ready_is_reported() {
    pods = List.of(pod("coredns", "Running", "True"), pod("kube-proxy", "Pending", "False"));
    assertThat(look())
        .isInstanceOfSatisfying(
            Poll.Pending.class,
            sight -> assertThat(sight.seen()).isEqualTo("not ready: kube-proxy Pending"));
  }

  @Test
  void completed_pods_are_ignored_and_failed_ones_are_not() {
    pods = List.of(pod("coredns", "Running", "True"), pod("installs", "Succeeded", "False"));
    assertThat(look()).isEqualTo(new Poll.Done<>(1));
    pods = List.of(pod("coredns", "Running", "True"), pod("installs", "Failed", "False"));
    assertThat(look()).isInstanceOf(Poll.Pending.class);
  }

  @Test
  void no_pods_are_not_ready() {
    pods = List.of(pod("installs", "Succeeded", "False"));
    assertThat(look()).isInstanceOf(Poll.Pending.class);
  }

  private static Pod pod(String name, String phase, String ready) {
    return new PodBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace("kube-system")
        .endMetadata()
        .withNewSpec()
        .endSpec()
        .withNewStatus()
        .withPhase(phase)
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready)
        .endCondition()
        .endStatus()
        .build();
  }
}
