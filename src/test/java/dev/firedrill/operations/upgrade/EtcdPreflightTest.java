package dev.firedrill.operations.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.operations.etcd.InitialiseEtcd;
import dev.firedrill.ports.Command;
import dev.firedrill.scenario.TopologyFile;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcdPreflightTest {

  @Test
  void external_etcd_needs_its_kubelet(@TempDir Path folder) {
    Topology topology = TopologyFile.read(Path.of("clusters/external-etcd.yaml"));
    SimulatedCluster cluster =
        new SimulatedCluster(topology, Version.parse("v1.36.8"), new Simulation(3));
    OperationContext context = SimulatedGround.on(cluster, folder);
    new InitialiseEtcd().run(context);
    assertThat(checked(context)).endsWith("checks passed");

    cluster.shell(new NodeName("etcd-2")).run(Command.of("systemctl", "stop", "kubelet"));
    assertThatThrownBy(() -> checked(context))
        .hasMessageContaining("machine etcd-2")
        .hasMessageContaining("not active");
  }

  private static String checked(OperationContext context) {
    Checks checks = new Checks(context);
    new EtcdPreflight(context, checks).check();
    return checks.conclude("preflight", "repair them");
  }
}
