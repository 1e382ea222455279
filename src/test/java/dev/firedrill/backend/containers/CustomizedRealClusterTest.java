package dev.firedrill.backend.containers;

import static dev.firedrill.backend.containers.RealClusterOverSsh.firedrill;
import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.certificates.RenewKubeletCertificate;
import dev.firedrill.operations.cluster.InstallNetwork;
import dev.firedrill.operations.cluster.JoinControlPlane;
import dev.firedrill.operations.node.AwaitNode;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real cluster as its owners describe it in public bug reports, over SSH: two control plane nodes
 * with dots in their names, one of them on a machine with another host name, and etcd's data and
 * the certificates in other folders. The inventory names only one node.
 */
@Tag("containers")
@Tag("certify")
class CustomizedRealClusterTest {

  private static final NodeName FIRST = new NodeName("cp1.example.org");
  private static final NodeName SECOND = new NodeName("cp2.example.org");
  private static final String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";

  private static final String KUBEADM =
      """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: %1$s, bindPort: 6443}
      nodeRegistration:
        name: %4$s
        criSocket: unix:///run/containerd/containerd.sock
        kubeletExtraArgs: [{name: node-ip, value: %1$s}]
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: %2$s
      controlPlaneEndpoint: %3$s
      certificatesDir: /etc/kubernetes/ssl
      etcd: {local: {dataDir: /data/etcd}}
      networking: {podSubnet: 10.244.0.0/16}
      ---
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      cgroupDriver: systemd
      failSwapOn: false
      failCgroupV1: false
      imageGCHighThresholdPercent: 100
      evictionHard: {nodefs.available: "0%%", nodefs.inodesFree: "0%%", imagefs.available: "0%%"}
      resolvConf: /etc/kubernetes-resolv.conf
      """;

  @TempDir static Path folder;

  private static RealClusterOverSsh cluster;

  @BeforeAll
  static void create() throws IOException {
    List<Machine> machines =
        List.of(
            new Machine(FIRST, NodeRole.CONTROL_PLANE, TestEngine.address(11)),
            new Machine(SECOND, NodeRole.CONTROL_PLANE, TestEngine.address(12)));
    cluster = new RealClusterOverSsh(folder, "customized", TestEngine.address(10), machines);
    NodeShell first = cluster.machine(FIRST);
    // kubeadm#1801: a node with another name than its machine.
    RequiredCommand.run(first, Command.of("hostname", "ip-10-0-0-11"));
    RequiredCommand.run(
        first,
        Command.of(
                "kubeadm",
                "init",
                "--config=/dev/stdin",
                "--ignore-preflight-errors=SystemVerification,HTTPProxyCIDR")
            .reading(
                KUBEADM.formatted(
                    TestEngine.address(11),
                    TestEngine.OLD,
                    TestEngine.address(10) + ":6443",
                    FIRST))
            .within(Duration.ofMinutes(5)));
    cluster.create(new InstallNetwork());
    cluster.create(new JoinControlPlane(SECOND));
    cluster.connect(cluster.inventory(machines.subList(0, 1)));
    new AwaitNode(FIRST, TestEngine.OLD).run(cluster.context());
    new AwaitNode(SECOND, TestEngine.OLD).run(cluster.context());
  }

  @AfterAll
  static void remove_everything() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void certificates_are_found_where_the_components_read_them() {
    for (NodeName node : List.of(FIRST, SECOND)) {
      assertThat(cluster.certificates())
          .filteredOn(entry -> entry.node().equals(node.value()))
          .extracting(CertificateReport.Entry::file)
          .contains(
              "/etc/kubernetes/ssl/ca.crt",
              "/etc/kubernetes/ssl/apiserver.crt",
              "/etc/kubernetes/ssl/apiserver-etcd-client.crt",
              "/etc/kubernetes/ssl/front-proxy-client.crt",
              "/etc/kubernetes/ssl/etcd/server.crt")
          .noneMatch(file -> file.startsWith("/etc/kubernetes/pki"));
    }
  }

  /** Compares the files that only an operator or an installation changes. */
  @Test
  void commands_that_only_read_change_no_file_on_any_machine() {
    String marker = "/run/before-reading";
    for (NodeName node : List.of(FIRST, SECOND)) {
      RequiredCommand.run(cluster.shell(node), Command.of("touch", marker));
    }
    String inventory = folder.resolve("inventory.yaml").toString();
    String store = folder.resolve("no-backups").toString();
    assertThat(firedrill("certificates", "--inventory", inventory)).contains("apiserver.crt");
    assertThat(firedrill("verify-backup", "--inventory", inventory, "--backup-store", store))
        .contains("no backup");
    assertThat(firedrill("preflight", "--inventory", inventory, "--to", TestEngine.NEW.toString()))
        .contains("2 members; they tolerate the loss of 0", "1 of 77 checks failed")
        .contains("FAIL  release available of release " + TestEngine.NEW);
    for (NodeName node : List.of(FIRST, SECOND)) {
      assertThat(
              RequiredCommand.run(
                  cluster.shell(node),
                  Command.of(
                      "find", "/etc", "/usr", "/opt", "/root", "/home", "/tmp", "-newer", marker)))
          .isEmpty();
    }
  }

  /** kubeadm#2916: kubeadm before v1.17 wrote the certificate into the kubeconfig file. */
  @Test
  void an_embedded_certificate_of_the_kubelet_is_reported_and_renewed() {
    RequiredCommand.run(
        cluster.shell(SECOND),
        Command.of(
            "sh",
            "-euc",
            """
            cd /root
            openssl req -newkey rsa:2048 -nodes -keyout k -subj "/O=system:nodes/CN=system:node:$1" -out r
            openssl x509 -req -in r -CA /etc/kubernetes/ssl/ca.crt -CAkey /etc/kubernetes/ssl/ca.key \
              -CAcreateserial -days 5 -out c
            sed -i "s|client-certificate: .*|client-certificate-data: $(base64 -w0 c)|
                    s|client-key: .*|client-key-data: $(base64 -w0 k)|" /etc/kubernetes/kubelet.conf
            systemctl restart kubelet
            """,
            "embed",
            SECOND.value()));
    assertThat(CertificateReport.of(cluster.context(), Duration.ofDays(30)).alerts())
        .extracting(CertificateReport.Entry::file)
        .containsExactly(KUBELET_CONF);
    new RenewKubeletCertificate(SECOND).run(cluster.context());
    assertThat(CertificateReport.of(cluster.context(), Duration.ofDays(30)).alerts()).isEmpty();
    new AwaitNode(SECOND, TestEngine.OLD).run(cluster.context());
  }

  @Test
  void a_kubelet_that_would_start_with_another_name_is_found() {
    NodeShell node = cluster.shell(FIRST);
    Upgrade upgrade = new KubeadmDistribution().upgrade();
    String file = "/var/lib/kubelet/kubeadm-flags.env";
    byte[] before = node.read(file);
    RequiredCommand.run(node, Command.of("sed", "-i", "s/--hostname-override=[a-z0-9.-]*//", file));
    List<UpgradeConflict> found = upgrade.restartConflicts(node, NodeRole.CONTROL_PLANE);
    node.write(file, before, "0644");
    assertThat(found)
        .extracting(UpgradeConflict::observed)
        .containsExactly("the host name ip-10-0-0-11");
    assertThat(upgrade.restartConflicts(node, NodeRole.CONTROL_PLANE)).isEmpty();
  }

  /** kubeadm#3044. */
  @Test
  void a_restore_uses_the_data_folder_of_etcd() {
    cluster.restore();
    for (NodeName node : List.of(FIRST, SECOND)) {
      assertThat(RequiredCommand.exists(cluster.shell(node), "/var/lib/etcd")).isFalse();
    }
  }
}
