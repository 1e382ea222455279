package dev.firedrill.operations.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.operations.node.DrainGround;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.testing.Overridden;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeDnsTest {

  private OperationContext plain;

  /** True if the node gets an answer from the address. */
  private BiPredicate<NodeName, String> answered = (node, address) -> true;

  @BeforeEach
  void create(@TempDir Path folder) {
    plain = DrainGround.in(folder).context();
  }

  private boolean isOwnPod(NodeName node, String address) {
    return plain.cluster().kubernetes().client().pods().inAnyNamespace().list().getItems().stream()
        .filter(pod -> node.value().equals(pod.getSpec().getNodeName()))
        .anyMatch(pod -> address.equals(pod.getStatus().getPodIP()));
  }

  private NodeShell probing(NodeName node) {
    return Overridden.with(
        NodeShell.class,
        plain.cluster().shell(node),
        new Object() {
          public CommandResult run(Command command) {
            String address = command.argv().get(command.argv().indexOf("probe") + 1);
            return new CommandResult(answered.test(node, address) ? 0 : 1, "", "", Duration.ZERO);
          }
        });
  }

  private String checked(Consumer<NodeDns> test) {
    Cluster cluster =
        Overridden.with(
            Cluster.class,
            plain.cluster(),
            new Object() {
              public NodeShell shell(NodeName node) {
                return probing(node);
              }
            });
    OperationContext context = SimulatedGround.with(cluster, plain);
    Checks checks = new Checks(context);
    test.accept(new NodeDns(context, checks));
    return checks.conclude("testing", "repair it");
  }

  @Test
  void a_node_that_loses_its_dns_during_the_upgrade_fails() {
    assertThat(checked(NodeDns::preflight)).doesNotContain("advice");
    assertThat(checked(NodeDns::verify)).isEqualTo("1 checks passed");
    answered = (node, address) -> !node.equals(DrainGround.WORKER);
    assertThatThrownBy(() -> checked(NodeDns::verify)).hasMessageContaining("node worker-1");
  }

  @Test
  void with_a_policy_that_admits_only_pods_each_dns_pod_must_answer_its_own_node() {
    answered = this::isOwnPod;
    assertThat(checked(NodeDns::preflight)).contains("advice", "NetworkPolicy");
    assertThat(checked(NodeDns::verify)).contains("checks passed", "NetworkPolicy");
    answered = (node, address) -> false;
    assertThatThrownBy(() -> checked(NodeDns::verify)).hasMessageContaining("no address from");
  }

  @Test
  void a_dns_that_is_broken_before_the_upgrade_fails_the_preflight() {
    answered = (node, address) -> false;
    assertThatThrownBy(() -> checked(NodeDns::preflight)).hasMessageContaining("no address from");
  }
}
