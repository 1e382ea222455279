package dev.firedrill.backend.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.model.EtcdMember;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.cluster.InitialiseControlPlane;
import dev.firedrill.operations.cluster.InstallNetwork;
import dev.firedrill.operations.etcd.EtcdMembers;
import dev.firedrill.operations.etcd.InitialiseEtcd;
import dev.firedrill.operations.upgrade.UpgradeEtcd;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real cluster with etcd on its own machine, over SSH. */
@Tag("containers")
@Tag("certify")
class ExternalEtcdRealClusterTest {

  private static final Machine NODE =
      new Machine(new NodeName("cp-1"), NodeRole.CONTROL_PLANE, TestEngine.address(11));
  private static final Machine ETCD =
      new Machine(new NodeName("etcd-1"), NodeRole.ETCD, TestEngine.address(31));

  @TempDir static Path folder;

  private static RealClusterOverSsh cluster;

  @BeforeAll
  static void create() throws IOException {
    cluster = new RealClusterOverSsh(folder, "external-etcd", "", List.of(NODE, ETCD));
    cluster.create(new InitialiseEtcd());
    cluster.create(new InitialiseControlPlane(NODE.name(), TestEngine.OLD));
    cluster.create(new InstallNetwork());
    Path withoutEtcd = cluster.inventory(List.of(NODE));
    assertThatThrownBy(() -> cluster.connect(withoutEtcd))
        .hasMessageContaining("etcd runs on other machines: [https://" + ETCD.address());
    cluster.connect(cluster.inventory(List.of(NODE, ETCD)));
  }

  @AfterAll
  static void remove_everything() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void certificates_of_the_etcd_machine_are_listed() {
    assertThat(cluster.certificates())
        .filteredOn(entry -> entry.node().equals(ETCD.name().value()))
        .extracting(CertificateReport.Entry::file)
        .contains("/etc/kubernetes/pki/etcd/server.crt", "/etc/kubernetes/pki/etcd/peer.crt");
  }

  @Test
  void a_snapshot_is_restored_on_the_etcd_machine() {
    cluster.restore();
  }

  /** The guide of kubeadm calls the members infra0 to infra2. */
  @Test
  void an_upgrade_keeps_the_name_and_the_variables_of_the_member() {
    String manifest = "/etc/kubernetes/manifests/etcd.yaml";
    NodeShell shell = cluster.shell(ETCD.name());
    String changed =
        new String(shell.read(manifest), UTF_8)
            .replace("--name=etcd-1", "--name=infra0")
            .replace("    image: ", "    env: [{name: ETCD_MAX_WALS, value: \"7\"}]\n    image: ");
    RequiredCommand.run(shell, Systemctl.stop("kubelet"));
    shell.write(manifest, changed.getBytes(UTF_8), "0600");
    cluster.create(new UpgradeEtcd(ETCD.name(), TestEngine.NEW));
    assertThat(new String(shell.read(manifest), UTF_8)).contains("ETCD_MAX_WALS");
    EtcdMembers members = new EtcdMembers(cluster.context());
    assertThat(members.all())
        .extracting(EtcdMember::name)
        .containsExactly(members.name(ETCD.name()))
        .contains("infra0");
  }
}
