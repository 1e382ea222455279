package dev.firedrill.backend.containers;

import static dev.firedrill.backend.containers.RealClusterOverSsh.firedrill;
import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.model.Component;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.operations.node.AwaitNode;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real k3s clusters as the installer of k3s leaves them, over SSH: all options are in the unit, the
 * token is in an environment file, and program and data are in other folders. Not part of the gate,
 * which has no images of k3s.
 */
@Tag("containers")
@Tag("certify")
@Tag("rows")
class InstalledK3sRealClusterTest {

  private static final Version OLD = Version.parse("v1.29.4+k3s1");
  private static final Version NEW = Version.parse("v1.30.3+k3s1");
  private static final String TOKEN = "token-of-the-installer";
  private static final Machine SERVER =
      new Machine(new NodeName("server"), NodeRole.CONTROL_PLANE, TestEngine.address(11));
  private static final Machine AGENT =
      new Machine(new NodeName("agent"), NodeRole.WORKER, TestEngine.address(21));

  private static final String INSTALL =
      """
    unit=/etc/systemd/system/$0.service
    mkdir -p /opt/bin
    cp /usr/bin/k3s /opt/bin/k3s
    ln -sf /opt/bin/k3s /usr/local/bin/kubectl
    mv /var/lib/rancher/k3s /var/k3s
    printf "PATH=/usr/lib/firedrill/k3s/bin:$PATH\\nK3S_TOKEN='$1'\\n" >$unit.env
    sed -i "s|^ExecStart=.*|EnvironmentFile=-$unit.env\\nExecStart=/opt/bin/k3s $2 '--data-dir' '/var/k3s'|" $unit
    systemctl daemon-reload
    systemctl enable --now $0
    """;

  @TempDir Path folder;

  @Test
  void a_cluster_with_etcd_is_backed_up_upgraded_and_restored() throws IOException {
    operate(List.of(SERVER, AGENT), "--cluster-init --bind-address " + SERVER.address());
  }

  @Test
  void one_machine_with_sqlite_is_backed_up_upgraded_and_restored() throws IOException {
    operate(List.of(SERVER), "");
  }

  private void operate(List<Machine> machines, String datastore) throws IOException {
    TestEngine.with(TestEngine.node(NEW));
    try (RealClusterOverSsh cluster =
        new RealClusterOverSsh(folder, "k3s", "", machines, new K3sDistribution(), OLD)) {
      install(
          cluster.machine(SERVER.name()),
          "k3s",
          "server --secrets-encryption --disable traefik,servicelb,metrics-server,local-storage "
              + datastore);
      for (String unused :
          datastore.isEmpty() ? List.of("etcdctl", "etcdutl") : List.of("sqlite3")) {
        NodeShell server = cluster.machine(SERVER.name());
        RequiredCommand.run(server, RequiredCommand.remove(server.find(unused).orElseThrow()));
      }
      if (machines.contains(AGENT)) {
        install(
            cluster.machine(AGENT.name()),
            "k3s-agent",
            "agent --server https://" + SERVER.address() + ":6443");
      }
      cluster.install(SERVER.name(), new Component("k3s"), NEW);
      Files.write(
          Files.createDirectories(folder.resolve("releases/" + NEW)).resolve("k3s"),
          cluster.machine(SERVER.name()).read("/usr/bin/k3s"));
      Path file = cluster.inventory(machines);
      cluster.connect(file);
      machines.forEach(machine -> new AwaitNode(machine.name(), OLD).run(cluster.context()));
      String inventory = "--inventory=" + cluster.inventory(List.of(SERVER));

      assertThat(firedrill("certificates", inventory))
          .contains("/var/k3s/server/tls/client-admin.crt", "/var/k3s/agent/client-kubelet.crt");
      assertThat(firedrill("preflight", inventory, "--to=v1.30.3"))
          .contains("is not a release of k3s");
      refusesNewerPasswords(cluster);
      assertThat(
              firedrill(
                  "upgrade",
                  inventory,
                  "--to=" + NEW,
                  "--yes",
                  "--reports=" + folder.resolve("reports")))
          .containsPattern("verdict +PASS")
          .doesNotContain(TOKEN);
      cluster.restore();
      assertThat(
              RequiredCommand.exists(cluster.shell(SERVER.name()), "/var/lib/rancher/k3s/server"))
          .isFalse();
    }
  }

  /** k3s writes the file again if it gets an agent token later. Its next start then fails. */
  private static void refusesNewerPasswords(RealClusterOverSsh cluster) {
    NodeShell server = cluster.shell(SERVER.name());
    Upgrade upgrade = new K3sDistribution().upgrade();
    String file = "/var/k3s/server/cred/passwd";
    byte[] before = server.read(file);
    server.write(file, "later,node,node,k3s:agent\n".getBytes(StandardCharsets.UTF_8), "0600");
    assertThat(upgrade.restartConflicts(server, NodeRole.CONTROL_PLANE))
        .singleElement()
        .asString()
        .contains(file, "a newer file");
    server.write(file, before, "0600");
    assertThat(upgrade.restartConflicts(server, NodeRole.CONTROL_PLANE)).isEmpty();
  }

  private static void install(NodeShell node, String unit, String arguments) {
    RequiredCommand.run(
        node,
        Command.of("sh", "-euc", INSTALL, unit, TOKEN, arguments).within(Duration.ofMinutes(5)));
  }
}
