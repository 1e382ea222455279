package dev.firedrill.backend.simulated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.ControlPlane;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.scenario.TopologyFile;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The behaviour in which a simulated RKE2 server differs from k3s. */
class Rke2ClusterTest {

  private static final Version OLD = Version.parse("v1.29.4+rke2r1");
  private static final NodeName FIRST = new NodeName("cp-1");

  private final Simulation simulation = new Simulation(1);
  private final Topology topology = TopologyFile.read(Path.of("clusters/ha.yaml"));
  private final SimulatedCluster cluster =
      new SimulatedCluster(topology, OLD, simulation, MachineSetup.RKE2);
  private final Distribution rke2 = K3sDistribution.rke2();
  private final ControlPlane server = rke2.controlPlane();
  private final NodeShell shell = cluster.shell(FIRST);

  @BeforeEach
  void the_first_server_runs() {
    rke2.bootstrap().initialise(shell, topology, OLD);
    simulation.sleep(Duration.ofSeconds(10));
  }

  @Test
  void static_pods_outlive_the_service_until_the_script_kills_them() {
    run("systemctl stop rke2-server");
    assertThat(cluster.etcd().healthy(FIRST)).isTrue();
    assertThat(server.left(shell))
        .contains("etcd", "kube-apiserver", "kube-controller")
        .doesNotContain("rke2-server");
    assertThat(rke2.inventory().runningVersions(shell, NodeRole.CONTROL_PLANE))
        .containsEntry(Component.KUBE_APISERVER, "");

    server.end(shell);
    assertThat(cluster.etcd().healthy(FIRST)).isFalse();
    assertThat(server.left(shell)).isEmpty();
  }

  @Test
  void a_restart_replaces_static_pods_only_after_a_change() {
    String etcd = server.instance(shell, Component.ETCD);
    run("systemctl restart rke2-server");
    assertThat(server.instance(shell, Component.ETCD)).isEqualTo(etcd);

    rke2.certificates().renewAll(shell);
    run("systemctl restart rke2-server");
    assertThat(server.instance(shell, Component.ETCD)).isNotEmpty().isNotEqualTo(etcd);
  }

  @Test
  void machines_cannot_join_at_the_port_of_the_api() {
    NodeName name = new NodeName("worker-1");
    NodeShell agent = cluster.shell(name);
    rke2.bootstrap()
        .join(
            agent,
            topology.machine(name),
            topology,
            rke2.bootstrap().issueTicket(shell, NodeRole.WORKER));
    String file = "/etc/rancher/rke2/config.yaml";
    agent.write(
        file,
        new String(agent.read(file), UTF_8).replace(":9345", ":6443").getBytes(UTF_8),
        "0600");

    assertThatThrownBy(() -> rke2.upgrade().restartAgent(agent))
        .isInstanceOf(CommandTimedOut.class);
  }

  @Test
  void a_server_keeps_five_snapshots_without_any_configuration() {
    for (int i = 1; i <= 6; i++) {
      run(
          "date --set=@%d.000000000"
              .formatted(simulation.now().plus(Duration.ofHours(12L * i)).getEpochSecond()));
      simulation.sleep(Duration.ofMinutes(1));
    }
    String folder = "/var/lib/rancher/rke2/server/db/snapshots";
    assertThat(run("ls " + folder).lines())
        .hasSize(5)
        .allSatisfy(file -> rke2.etcd().rehearse(shell, folder + "/" + file));
  }

  private String run(String line) {
    return RequiredCommand.run(shell, Command.of(line.split(" ")));
  }
}
