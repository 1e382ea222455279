package dev.firedrill.run.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.node.DrainGround;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnlistedNodesTest {

  private static Topology listed(Machine... machines) {
    return new Topology("prod", "", "", "", "", "", "", List.of(machines));
  }

  /** A node can have another name in the inventory; then its address is the same. */
  @Test
  void an_inventory_can_list_only_one_control_plane_node(@TempDir Path folder) {
    DrainGround ground = DrainGround.in(folder);
    Machine first = new Machine(new NodeName("first"), NodeRole.CONTROL_PLANE, "172.30.1.11");
    assertThat(UnlistedNodes.of(listed(first), ground.client()).orElseThrow())
        .containsExactlyInAnyOrder(
            new Machine(new NodeName("worker-1"), NodeRole.WORKER, "172.30.1.21"),
            new Machine(new NodeName("worker-2"), NodeRole.WORKER, "172.30.1.22"));
    assertThat(
            UnlistedNodes.of(ground.context().cluster().topology(), ground.client()).orElseThrow())
        .isEmpty();
  }

  @Test
  void a_node_with_an_api_server_is_no_worker(@TempDir Path folder) {
    KubernetesClient client = DrainGround.in(folder).client();
    client
        .nodes()
        .withName("cp-1")
        .edit(
            node ->
                new NodeBuilder(node)
                    .editMetadata()
                    .removeFromLabels("node-role.kubernetes.io/control-plane")
                    .endMetadata()
                    .build());
    Machine other = new Machine(new NodeName("other"), NodeRole.CONTROL_PLANE, "172.30.1.12");
    assertThat(UnlistedNodes.of(listed(other), client).orElseThrow())
        .contains(new Machine(new NodeName("cp-1"), NodeRole.CONTROL_PLANE, "172.30.1.11"));

    Machine mistaken = new Machine(new NodeName("cp-1"), NodeRole.WORKER, "172.30.1.11");
    assertThatThrownBy(() -> UnlistedNodes.of(listed(other, mistaken), client))
        .hasMessageContaining("node cp-1 runs an API server");
  }
}
