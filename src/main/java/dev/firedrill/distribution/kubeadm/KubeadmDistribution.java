package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Etcd;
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
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeShell;
import java.util.Map;

/** Clusters created by kubeadm. */
public final class KubeadmDistribution implements Distribution {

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
