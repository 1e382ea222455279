package dev.firedrill.eks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks.Exchange;
import dev.firedrill.eks.simulated.SimulatedEks.RequestFault;
import dev.firedrill.operations.core.OperationFailed;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A killed process sends one last call, never receives its answer, and sends nothing more. */
@Tag("run")
class KilledUpgradeTest {
  @Test
  void an_upgrade_that_is_killed_at_any_call_continues_and_does_nothing_twice() {
    killedAtEachCall(cluster -> cluster.create(TestCluster.SMALL), TestCluster::upgrade, ".*");
  }

  @Test
  void so_does_an_upgrade_over_two_minor_versions_at_any_change() {
    killedAtEachCall(
        cluster -> cluster.create(TestCluster.SMALL.at(EksValues.minor(35))),
        TestCluster::upgrade,
        "Update.*|.*Eviction");
  }

  @Test
  void so_does_a_creation_at_any_call() {
    killedAtEachCall(cluster -> {}, cluster -> cluster.create(TestCluster.SMALL), ".*");
  }

  private static void killedAtEachCall(
      Consumer<TestCluster> before, Consumer<TestCluster> command, String operations) {
    List<String> changes;
    List<Exchange> calls;
    try (TestCluster cluster = new TestCluster(Hazards.NONE)) {
      before.accept(cluster);
      cluster.exchanges.clear();
      command.accept(cluster);
      changes = cluster.changes();
      calls = cluster.exchanges;
    }
    assertThat(changes).hasSizeGreaterThan(3);
    for (int last :
        IntStream.range(0, calls.size())
            .filter(i -> calls.get(i).operation().matches(operations))
            .toArray()) {
      try (TestCluster cluster = new TestCluster(Hazards.NONE)) {
        before.accept(cluster);
        cluster.exchanges.clear();
        cluster.endpoint.inject(
            operation ->
                cluster.exchanges.size() < last
                    ? RequestFault.NONE
                    : cluster.exchanges.size() == last
                        ? RequestFault.DROPPED
                        : RequestFault.DENIED);
        assertThatThrownBy(() -> command.accept(cluster))
            .as("call %d", last)
            .isInstanceOf(OperationFailed.class);
        cluster.endpoint.inject(operation -> RequestFault.NONE);
        command.accept(cluster);
        assertThat(cluster.changes())
            .as("killed at call %d: %s", last, calls.get(last))
            .isEqualTo(changes);
      }
    }
  }
}
