package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SystemdUnit;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.AuditLog;
import dev.firedrill.distribution.Backup;
import dev.firedrill.distribution.BackupSchedule;
import dev.firedrill.distribution.Bootstrap;
import dev.firedrill.distribution.Certificates;
import dev.firedrill.distribution.ControlPlane;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.Encryption;
import dev.firedrill.distribution.EtcdNode;
import dev.firedrill.distribution.EtcdUpkeep;
import dev.firedrill.distribution.ExternalEtcd;
import dev.firedrill.distribution.Inventory;
import dev.firedrill.distribution.ScratchApi;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.AgentPlacement;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeShell;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Clusters created by kubeadm. */
public final class KubeadmDistribution implements Distribution {

  private static final String OTHER_TOOLS =
      "use the tool that installed this cluster; \"firedrill rehearse\" works with it too";

  @Override
  public String name() {
    return "kubeadm";
  }

  @Override
  public Map<String, String> notApplicable() {
    return Map.of(
        "damage-backup.how.no-join-token",
        "kubeadm creates a new token for each join, so backups contain none");
  }

  @Override
  public void requireSupported(NodeShell machine) {
    if (StaticPod.find(machine, NodeFiles.ETCD).isEmpty()
        && !SystemdUnit.on(machine, NodeFiles.ETCD).command().isEmpty()) {
      throw UnexpectedContent.on(
          machine.node(),
          "etcd",
          "a static pod",
          "a systemd service, which Firedrill cannot back up or upgrade",
          OTHER_TOOLS);
    }
    NodeFiles files = NodeFiles.on(machine);
    Optional<String> authority = files.path(NodeFiles.ETCD, "trusted-ca-file");
    if (authority.filter(file -> !file.endsWith("/ca.crt")).isPresent()
        && !RequiredCommand.exists(machine, files.etcdPki() + "/ca.crt")) {
      throw UnexpectedContent.on(
          machine.node(),
          "the certificates of etcd",
          "the file names of kubeadm, such as ca.crt and healthcheck-client.crt",
          authority.get() + ", so kubeadm does not manage them",
          OTHER_TOOLS);
    }
    KubeadmSettings.effective(
            KubeadmSettings.kubelet(machine), "staticPodPath", "pod-manifest-path")
        .filter(folder -> !folder.isEmpty())
        .filter(folder -> !Path.of(folder).equals(Path.of(KubeadmFiles.MANIFESTS)))
        // A link is the same folder.
        .filter(
            folder ->
                !machine.run(Command.of("test", folder, "-ef", KubeadmFiles.MANIFESTS)).succeeded())
        .ifPresent(
            folder -> {
              throw UnexpectedContent.on(
                  machine.node(),
                  "the staticPodPath of the kubelet",
                  KubeadmFiles.MANIFESTS,
                  folder + ", so the kubelet does not read the manifests that kubeadm writes",
                  "make one of these folders a link to the other, or " + OTHER_TOOLS);
            });
  }

  @Override
  public int apiPort(NodeShell controlPlane) {
    return StaticPod.find(controlPlane, NodeFiles.API_SERVER)
        .flatMap(pod -> pod.flag("secure-port"))
        .filter(port -> port.matches("\\d{1,5}"))
        .map(Integer::valueOf)
        .orElse(Topology.API_PORT);
  }

  /** The kubelet and kube-proxy are separate processes and use the control plane endpoint. */
  @Override
  public AgentPlacement agentPlacement() {
    return AgentPlacement.BESIDE;
  }

  @Override
  public String adminKubeconfig() {
    return KubeadmFiles.ADMIN_CONF;
  }

  @Override
  public Etcd.Credentials etcdCredentials(NodeShell controlPlane) {
    return NodeFiles.on(controlPlane).etcdCredentials();
  }

  /** Marks a node as initialised, if another tool has already run kubeadm on it. */
  public static void adopt(NodeShell node) {
    KubeadmBootstrap.markJoined(node);
  }

  @Override
  public Bootstrap bootstrap() {
    return new KubeadmBootstrap();
  }

  @Override
  public Upgrade upgrade() {
    return new KubeadmUpgrade();
  }

  @Override
  public Encryption encryption() {
    return new KubeadmEncryption();
  }

  @Override
  public Backup backup() {
    return new KubeadmBackup();
  }

  @Override
  public BackupSchedule backupSchedule() {
    return new KubeadmBackupSchedule();
  }

  @Override
  public ControlPlane controlPlane() {
    return new KubeadmControlPlane();
  }

  @Override
  public EtcdNode etcd() {
    return new KubeadmEtcdNode();
  }

  @Override
  public ExternalEtcd externalEtcd() {
    return new KubeadmExternalEtcd();
  }

  @Override
  public EtcdUpkeep etcdUpkeep() {
    return new KubeadmEtcdUpkeep();
  }

  @Override
  public ScratchApi scratchApi() {
    return new KubeadmScratchApi();
  }

  @Override
  public Inventory inventory() {
    return new KubeadmInventory();
  }

  @Override
  public Certificates certificates() {
    return new KubeadmCertificates();
  }

  @Override
  public Installation installation() {
    return new KubeadmInstallation();
  }

  @Override
  public AuditLog auditLog() {
    return new KubeadmAuditLog();
  }
}
