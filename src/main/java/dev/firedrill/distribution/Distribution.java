package dev.firedrill.distribution;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.model.AgentPlacement;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeShell;
import java.util.Map;
import java.util.Set;

/**
 * The commands and paths of one Kubernetes distribution, grouped by purpose. The methods take a
 * recorded shell of the machine that they change. No other code may depend on the distribution.
 */
public interface Distribution {

  /** The name for messages and reports; no code may compare it. */
  String name();

  /** The datastores that clusters of this distribution can have. */
  default Set<Datastore> datastores() {
    return Set.of(Datastore.ETCD);
  }

  /**
   * The datastore of an existing cluster.
   *
   * @throws dev.firedrill.commandline.UnexpectedContent if it is not supported
   */
  default Datastore datastoreOn(NodeShell controlPlane) {
    return Datastore.ETCD;
  }

  /**
   * Checks how an existing machine of the control plane or of etcd was set up.
   *
   * @throws dev.firedrill.commandline.UnexpectedContent if operations would not work there
   */
  void requireSupported(NodeShell machine);

  /** The port of the API server on a control plane node of an existing cluster. */
  default int apiPort(NodeShell controlPlane) {
    return Topology.API_PORT;
  }

  /** The same distribution for clusters with that datastore. */
  default Distribution with(Datastore datastore) {
    return this;
  }

  /**
   * The steps and faults that this distribution does not support, by their names in scenario files,
   * each with the reason. A scenario with one of them is not applicable. An unsupported argument or
   * value is listed as {@code name.argument} or {@code name.argument.value}.
   */
  Map<String, String> notApplicable();

  /** The processes in which the kubelet and kube-proxy of control plane nodes run. */
  AgentPlacement agentPlacement();

  /** The path of the administrator's kubeconfig on control plane nodes. */
  String adminKubeconfig();

  /** The files on a control plane node with which a client can connect to etcd. */
  Etcd.Credentials etcdCredentials(NodeShell controlPlane);

  /** Creates clusters. */
  Bootstrap bootstrap();

  /** Upgrades clusters. */
  Upgrade upgrade();

  /** Encrypts Secrets in etcd. */
  Encryption encryption();

  /** Saves the state of a cluster. */
  Backup backup();

  /** Schedules backups on control plane nodes. */
  BackupSchedule backupSchedule();

  /** Stops, starts and restarts control plane components. */
  ControlPlane controlPlane();

  /** Manages the etcd member of a control plane node. */
  EtcdNode etcd();

  /** Installs etcd on machines of its own. */
  ExternalEtcd externalEtcd();

  /** Maintains the etcd database. */
  EtcdUpkeep etcdUpkeep();

  /** Reads a snapshot with a second API server. */
  ScratchApi scratchApi();

  /** Lists the running components. */
  Inventory inventory();

  /** Lists and renews certificates. */
  Certificates certificates();

  /** Finds the installed programs of existing machines. */
  Installation installation();

  /** The audit log of API servers. */
  AuditLog auditLog();
}
