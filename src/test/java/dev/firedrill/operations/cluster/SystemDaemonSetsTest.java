package dev.firedrill.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.testing.FakeApi;
import dev.firedrill.testing.FakeApi.Reply;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetListBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSetUpdateStrategyBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SystemDaemonSetsTest {

  private DaemonSet proxy = set(2, 2, 5, 5, 5);
  private final FakeApi api =
      new FakeApi(request -> Reply.ok(new DaemonSetListBuilder().withItems(proxy).build()));
  private final Condition<Boolean> rolledOut = SystemDaemonSets.rolledOut(api.client());

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void available_new_pods_on_every_node_are_rolled_out() {
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Done.class);
  }

  @Test
  void a_change_that_the_controller_has_not_observed_is_pending() {
    proxy = set(2, 1, 5, 5, 5);
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Pending.class);
    proxy.setStatus(null);
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Pending.class);
  }

  @Test
  void missing_or_unavailable_pods_are_pending() {
    proxy = set(2, 2, 5, 3, 5);
    assertThat(rolledOut.look().get())
        .isInstanceOfSatisfying(
            Poll.Pending.class,
            sight ->
                assertThat(sight.seen())
                    .contains(
                        "DaemonSet kube-system/kube-proxy: 3 of 5 pods replaced, 5 available"));
    proxy = set(2, 2, 5, 5, 4);
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Pending.class);
  }

  @Test
  void daemon_sets_with_the_strategy_on_delete_are_ignored() {
    proxy = set(2, 2, 5, 3, 5);
    proxy
        .getSpec()
        .setUpdateStrategy(new DaemonSetUpdateStrategyBuilder().withType("OnDelete").build());
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Done.class);
  }

  private static DaemonSet set(
      long generation, long observed, int desired, int updated, int available) {
    return new DaemonSetBuilder()
        .withNewMetadata()
        .withName("kube-proxy")
        .withNamespace("kube-system")
        .withGeneration(generation)
        .endMetadata()
        .withNewSpec()
        .withNewTemplate()
        .endTemplate()
        .endSpec()
        .withNewStatus()
        .withObservedGeneration(observed)
        .withDesiredNumberScheduled(desired)
        .withUpdatedNumberScheduled(updated)
        .withNumberAvailable(available)
        .endStatus()
        .build();
  }

  @Test
  void a_crashing_log_agent_does_not_stop_an_upgrade() {
    proxy = set(2, 2, 5, 5, 0);
    proxy.getMetadata().setName("log-agent");
    assertThat(rolledOut.look().get()).isInstanceOf(Poll.Done.class);
  }
}
