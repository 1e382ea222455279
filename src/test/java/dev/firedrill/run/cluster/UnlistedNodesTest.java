package dev.firedrill.run.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.node.DrainGround;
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
}
