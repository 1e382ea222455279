package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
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
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Clusters created by k3s: a server is one process with an embedded etcd member, or with SQLite.
 */
public final class K3sDistribution implements Distribution {

  private final Flavor flavor;
  private final boolean sqlite;

  /** For clusters with embedded etcd. */
  public K3sDistribution() {
    this(Flavor.K3S, false);
  }

  /** For clusters of RKE2, which runs the control plane and etcd as static pods. */
  public static K3sDistribution rke2() {
    return new K3sDistribution(Flavor.RKE2, false);
  }

  private K3sDistribution(Flavor flavor, boolean sqlite) {
    this.flavor = flavor;
    this.sqlite = sqlite;
  }

  @Override
  public Set<Datastore> datastores() {
    return flavor == Flavor.RKE2 ? Set.of(Datastore.ETCD) : Set.of(Datastore.values());
  }

  @Override
  public Distribution with(Datastore datastore) {
    return new K3sDistribution(flavor, flavor == Flavor.K3S && datastore == Datastore.SQLITE);
  }

  @Override
  public void requireSupported(NodeShell server) {
    String usual = String.valueOf(Topology.API_PORT);
    K3sOptions options = flavor.options(server);
    String port = options.value("https-listen-port").orElse(usual);
    if (!port.equals(usual)) {
      throw unsupported(server, "the port " + usual, "https-listen-port " + port);
    }
    for (String option : List.of("disable-etcd", "disable-apiserver", "disable-agent")) {
      if (options.value(option).filter("true"::equals).isPresent()) {
        throw unsupported(server, "a server with etcd, an API server and a kubelet", option);
      }
    }
  }

  private UnexpectedContent unsupported(NodeShell server, String expected, String option) {
    return UnexpectedContent.on(
        server.node(),
        "the options of " + flavor,
        expected,
        option + ", which Firedrill does not support",
        "use the tools of %s; \"firedrill rehearse\" works with this cluster too"
            .formatted(flavor));
  }

  @Override
  public Datastore datastoreOn(NodeShell controlPlane) {
    K3sOptions options = flavor.options(controlPlane);
    K3sFiles paths = options.files();
    if (options.value("datastore-endpoint").isPresent()) {
      throw UnexpectedContent.on(
          controlPlane.node(),
          "the options of " + flavor,
          "embedded etcd or SQLite",
          "an external database (datastore-endpoint), which Firedrill cannot back up",
          "use the tools of that database; \"firedrill rehearse\" works with this cluster too");
    }
    if (RequiredCommand.exists(controlPlane, paths.etcdMember())) {
      return Datastore.ETCD;
    }
    if (RequiredCommand.exists(controlPlane, paths.sqlite())) {
      return Datastore.SQLITE;
    }
    throw UnexpectedContent.on(
        controlPlane.node(),
        paths.db(),
        "the data of etcd or of SQLite",
        "neither of them",
        "check that this machine is a k3s server with a datastore, and that systemd starts it");
  }

  @Override
  public String name() {
    return flavor.toString();
  }

  @Override
  public Map<String, String> notApplicable() {
    return sqlite ? UnsupportedOnK3s.withSqlite() : UnsupportedOnK3s.stepsAndFaults(flavor);
  }

  /** The service of a server includes its kubelet. */
  @Override
  public AgentPlacement agentPlacement() {
    return AgentPlacement.INSIDE_CONTROL_PLANE;
  }

  @Override
  public String adminKubeconfig() {
    return flavor.kubeconfig();
  }

  @Override
  public Etcd.Credentials etcdCredentials(NodeShell controlPlane) {
    return flavor.files(controlPlane).etcdCredentials();
  }

  @Override
  public Bootstrap bootstrap() {
    return new K3sBootstrap(flavor);
  }

  @Override
  public Upgrade upgrade() {
    return new K3sUpgrade(flavor);
  }

  @Override
  public Encryption encryption() {
    return new K3sEncryption(flavor);
  }

  @Override
  public Backup backup() {
    return sqlite ? new K3sSqliteBackup() : new K3sBackup(flavor);
  }

  @Override
  public BackupSchedule backupSchedule() {
    return UnsupportedOnK3s.all(flavor, BackupSchedule.class, "scheduling backups");
  }

  @Override
  public ControlPlane controlPlane() {
    return flavor == Flavor.RKE2 ? new Rke2ControlPlane() : new K3sControlPlane(flavor);
  }

  @Override
  public EtcdNode etcd() {
    return sqlite ? new K3sSqliteNode() : new K3sEtcdNode(flavor);
  }

  @Override
  public ExternalEtcd externalEtcd() {
    return UnsupportedOnK3s.all(flavor, ExternalEtcd.class, "installing external etcd");
  }

  @Override
  public EtcdUpkeep etcdUpkeep() {
    return UnsupportedOnK3s.all(flavor, EtcdUpkeep.class, "keeping etcd's database small");
  }

  @Override
  public ScratchApi scratchApi() {
    return UnsupportedOnK3s.all(flavor, ScratchApi.class, "reading a snapshot by an API server");
  }

  @Override
  public Inventory inventory() {
    return flavor == Flavor.RKE2 ? new Rke2Inventory() : new K3sInventory(flavor, !sqlite);
  }

  @Override
  public Certificates certificates() {
    return new K3sCertificates(flavor);
  }

  @Override
  public Installation installation() {
    return new K3sInstallation(flavor, sqlite ? List.of("sqlite3") : List.of("etcdctl", "etcdutl"));
  }

  @Override
  public AuditLog auditLog() {
    return UnsupportedOnK3s.all(flavor, AuditLog.class, "the audit log");
  }
}
