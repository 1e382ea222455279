package dev.firedrill.operations.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.distribution.BackupSchedule;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.BackUpConfiguration;
import dev.firedrill.operations.backup.BackUpEtcd;
import dev.firedrill.operations.backup.BackUpPki;
import dev.firedrill.operations.backup.CheckBackupSchedule;
import dev.firedrill.operations.backup.ScheduleBackups;
import dev.firedrill.operations.backup.VerifyBackup;
import dev.firedrill.operations.certificates.RenewCertificates;
import dev.firedrill.operations.cluster.InitialiseControlPlane;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.operations.upgrade.UpgradeEtcd;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.scenario.TopologyFile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd on machines of its own, on a simulated cluster. */
class ExternalEtcdTest {

  private static final Version VERSION = Version.parse("v1.36.8");
  private static final NodeName FIRST = new NodeName("cp-1");
  private static final NodeName MEMBER = new NodeName("etcd-2");
  private static final String KEY = "/etc/kubernetes/pki/etcd/ca.key";
  private static final String SERVING = "/etc/kubernetes/pki/etcd/server.crt";

  private final Topology topology = TopologyFile.read(Path.of("clusters/external-etcd.yaml"));
  private final SimulatedCluster cluster =
      new SimulatedCluster(topology, VERSION, new Simulation(3));
  @TempDir private Path folder;

  private String run(Operation operation) {
    OperationContext context = SimulatedGround.on(cluster, folder);
    return operation.run(context);
  }

  private String text(NodeName node, String file) {
    return new String(cluster.shell(node).read(file), StandardCharsets.UTF_8);
  }

  @Test
  void a_control_plane_node_needs_an_etcd_that_works() {
    assertThatThrownBy(() -> run(new InitialiseControlPlane(FIRST, VERSION)))
        .isInstanceOf(OperationFailed.class)
        .hasMessageContaining("run initialise-etcd first");
  }

  @Test
  void a_member_is_installed_once_and_its_machine_is_no_node() {
    run(new InitialiseEtcd());
    String manifest = text(MEMBER, "/etc/kubernetes/manifests/etcd.yaml");
    assertThat(manifest).contains("etcd-1=https://172.30.7.31:2380,etcd-2=https://172.30.7.32");
    run(new InitialiseEtcd());
    assertThat(text(MEMBER, "/etc/kubernetes/manifests/etcd.yaml")).isEqualTo(manifest);
    run(new InitialiseControlPlane(FIRST, VERSION));
    assertThat(cluster.kubernetes().client().nodes().list().getItems()).hasSize(1);
    assertThat(text(FIRST, "/etc/kubernetes/manifests/kube-apiserver.yaml"))
        .contains("--etcd-servers=https://172.30.7.31:2379,https://172.30.7.32:2379");
    assertThat(cluster.shell(FIRST).run(Command.of("test", "-e", KEY)).succeeded()).isFalse();
    assertThat(new KubeadmDistribution().upgrade().externalEtcd(cluster.kubernetes().client()))
        .hasSize(3);
  }

  @Test
  void an_interrupted_installation_is_completed() {
    run(new InitialiseEtcd());
    cluster.shell(MEMBER).run(Command.of("systemctl", "stop", "kubelet"));
    run(new InitialiseEtcd());
    assertThat(
            cluster.shell(MEMBER).run(Command.of("systemctl", "is-active", "kubelet")).succeeded())
        .isTrue();
  }

  @Test
  void the_backup_has_the_key_of_etcd_and_the_manifests_of_its_machines() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    run(new BackUpEtcd());
    assertThat(run(new BackUpPki())).contains("8 files").doesNotContain("external");
    // The other control plane nodes do not exist yet.
    assertThatThrownBy(() -> run(new BackUpConfiguration())).hasMessageContaining("cp-2");
    run(new VerifyBackup(Duration.ofHours(1), false, false));
    cluster.shell(new NodeName("etcd-1")).run(Command.of("rm", "-f", KEY));
    assertThat(run(new BackUpPki())).contains("8 files");
  }

  @Test
  void each_machine_has_the_timers_for_what_it_has() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    List<NodeName> nodes = List.of(FIRST, MEMBER);
    assertThat(run(new ScheduleBackups(nodes)))
        .contains("node cp-1: 5 files written, active timers: [PKI]")
        .contains("node etcd-2: 5 files written, active timers: [ETCD, PKI]");
    run(new CheckBackupSchedule(nodes, Duration.ofHours(1)));
    cluster.shell(MEMBER).run(Command.of("rm", "-f", KEY));
    BackupSchedule schedule = new KubeadmDistribution().backupSchedule();
    assertThatThrownBy(() -> schedule.take(cluster.shell(MEMBER), BackupSchedule.Kind.PKI))
        .hasMessageContaining("etcd/ca.key is missing or empty");
  }

  @Test
  void a_machine_without_the_key_gets_its_certificates_from_another_one() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    NodeShell member = cluster.shell(MEMBER);
    member.run(Command.of("rm", "-f", KEY));
    String before = text(MEMBER, SERVING);
    String client = text(FIRST, "/etc/kubernetes/pki/apiserver-etcd-client.crt");
    cluster.time().sleep(Duration.ofMinutes(1));
    run(new RenewCertificates(MEMBER));
    run(new RenewCertificates(FIRST));
    assertThat(text(MEMBER, SERVING)).isNotEqualTo(before);
    assertThat(text(FIRST, "/etc/kubernetes/pki/apiserver-etcd-client.crt")).isNotEqualTo(client);
    topology.externalEtcd().forEach(n -> cluster.shell(n).run(Command.of("rm", "-f", KEY)));
    assertThatThrownBy(() -> run(new RenewCertificates(MEMBER)))
        .isInstanceOf(OperationFailed.class)
        .hasMessageContaining("copy the key to a machine of etcd");
  }

  @Test
  void an_upgrade_keeps_the_flags_of_the_operator() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    new KubeadmDistribution().etcdUpkeep().limit(cluster.shell(MEMBER), 1L << 30);
    cluster.time().sleep(Duration.ofMinutes(1));
    Version newer = Version.parse("v1.37.3");
    assertThat(run(new UpgradeEtcd(MEMBER, newer))).contains("has version 3.");
    assertThat(text(MEMBER, "/etc/kubernetes/manifests/etcd.yaml"))
        .contains("--quota-backend-bytes=1073741824");
    assertThatThrownBy(() -> run(new UpgradeEtcd(FIRST, newer)))
        .hasMessageContaining("expected a machine with the role etcd");
  }

  @Test
  void an_upgrade_keeps_the_manifest_of_the_operator() {
    run(new InitialiseEtcd());
    String file = "/etc/kubernetes/manifests/etcd.yaml";
    Pod pod = Serialization.unmarshal(text(MEMBER, file), Pod.class);
    Container etcd = pod.getSpec().getContainers().get(0);
    etcd.getEnv().add(new EnvVar("ETCD_AUTO_COMPACTION_RETENTION", "8", null));
    etcd.getCommand().replaceAll(flag -> flag.replace("--name=etcd-2", "--name=infra1"));
    etcd.setImage("mirror.example.org/etcd:3.5.1-0");
    cluster
        .shell(MEMBER)
        .write(file, Serialization.asYaml(pod).getBytes(StandardCharsets.UTF_8), "0600");

    KubeadmDistribution kubeadm = new KubeadmDistribution();
    kubeadm.externalEtcd().upgrade(cluster.shell(MEMBER), topology.machine(MEMBER));
    assertThat(text(MEMBER, file))
        .contains("ETCD_AUTO_COMPACTION_RETENTION", "mirror.example.org/etcd:3.6.");
    assertThat(kubeadm.etcd().memberName(cluster.shell(MEMBER))).isEqualTo("infra1");
  }

  @Test
  void the_backup_takes_a_key_that_only_another_control_plane_node_has() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    String key = "/etc/kubernetes/pki/ca.key";
    cluster.shell(new NodeName("cp-2")).run(Command.of("mkdir", "-p", "/etc/kubernetes/pki"));
    cluster.shell(new NodeName("cp-2")).write(key, cluster.shell(FIRST).read(key), "0600");
    cluster.shell(FIRST).run(Command.of("rm", "-f", key));
    run(new BackUpEtcd());
    assertThat(run(new BackUpPki())).contains("8 files").doesNotContain("external");
  }

  @Test
  void the_backup_finds_the_ca_of_etcd_if_the_api_server_has_it_elsewhere() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    String usual = "/etc/kubernetes/pki/etcd/ca.crt";
    String manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    NodeShell first = cluster.shell(FIRST);
    first.write("/etc/ssl/etcd/ca.pem", first.read(usual), "0644");
    first.write(
        manifest,
        text(FIRST, manifest)
            .replace(usual, "/etc/ssl/etcd/ca.pem")
            .getBytes(StandardCharsets.UTF_8),
        "0600");
    cluster.time().sleep(Duration.ofMinutes(1));
    run(new BackUpEtcd());
    assertThat(run(new BackUpPki())).contains("8 files").doesNotContain("external");
    run(new VerifyBackup(Duration.ofHours(1), false, false));
  }

  @Test
  void the_backup_names_a_key_of_etcd_that_no_machine_has() {
    run(new InitialiseEtcd());
    run(new InitialiseControlPlane(FIRST, VERSION));
    topology.externalEtcd().forEach(n -> cluster.shell(n).run(Command.of("rm", "-f", KEY)));
    run(new BackUpEtcd());
    assertThat(run(new BackUpPki())).contains("7 files", "the CA is external", KEY);
    run(new VerifyBackup(Duration.ofHours(1), false, false));
  }
}
