package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.EtcdNode;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The etcd member of a server. The server creates its name together with its data. */
record K3sEtcdNode(Flavor flavor) implements EtcdNode {

  /** Returns the node name if k3s has not created a member name yet. */
  @Override
  public String memberName(NodeShell controlPlane) {
    return RequiredCommand.readIfPresent(controlPlane, flavor.files(controlPlane).etcd() + "/name")
        .map(name -> new String(name, StandardCharsets.UTF_8).strip())
        .orElse(controlPlane.node().value());
  }

  @Override
  public boolean addsItself() {
    return true;
  }

  /** As in {@code pkg/etcd} of k3s. */
  @Override
  public Duration electionTimeout() {
    return Duration.ofSeconds(5);
  }

  @Override
  public String database(NodeShell controlPlane) {
    return flavor.files(controlPlane).etcd() + "/member/snap/db";
  }

  @Override
  public boolean hasData(NodeShell controlPlane) {
    return RequiredCommand.exists(controlPlane, flavor.files(controlPlane).etcdMember());
  }

  @Override
  public void destroyData(NodeShell controlPlane) {
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", flavor.files(controlPlane).etcd()));
    if (flavor == Flavor.RKE2) {
      Rke2ControlPlane.killEtcd(controlPlane);
    } else {
      flavor.server(controlPlane).kill(controlPlane);
    }
  }

  @Override
  public String setDataAside(NodeShell controlPlane, String label) {
    String folder = flavor.files(controlPlane).etcd();
    if (!RequiredCommand.exists(controlPlane, folder)) {
      return "";
    }
    String aside = folder + "-" + label;
    RequiredCommand.run(controlPlane, RequiredCommand.move(folder, aside));
    return aside;
  }

  /** The server joins through the API of another server, which its configuration names. */
  @Override
  public void joinExisting(NodeShell controlPlane, List<String> members) {
    if (flavor.options(controlPlane).value(K3sOptions.SERVER).isEmpty()) {
      throw UnexpectedContent.on(
          controlPlane.node(),
          flavor.config(),
          "the address of another server, as \"server:\"",
          "no such line: without data, this server would create a new cluster",
          "add the address of another server to this file");
    }
  }

  /**
   * Follows "Restore Procedures" of the k3s documentation. The first server is reset to a cluster
   * with one member and the content of the snapshot, after a test restore in another folder. The
   * other servers lose their data and join when they start. k3s does not raise the revisions, so
   * clients must restart their watches.
   */
  @Override
  public void restore(NodeShell controlPlane, Restoration restoration) {
    String first = restoration.members().get(0);
    if (first.equals(restoration.name() + "=" + restoration.peerUrl())) {
      rehearse(controlPlane, restoration.snapshot());
      new ClusterReset(flavor).run(controlPlane, restoration.snapshot());
    } else {
      setDataAside(controlPlane, restoration.label());
    }
  }

  @Override
  public Snapshot readSnapshot(NodeShell controlPlane, String file) {
    return Snapshot.read(controlPlane, "etcdutl", file);
  }

  @Override
  public Snapshot rehearse(NodeShell controlPlane, String file) {
    String scratch = flavor.files(controlPlane).db() + "/firedrill-rehearsal";
    Command remove = Command.of("rm", "-rf", scratch);
    RequiredCommand.run(controlPlane, remove);
    try {
      RequiredCommand.run(controlPlane, Etcd.snapshotRestore("etcdutl", file, scratch));
      return readSnapshot(controlPlane, scratch + "/member/snap/db");
    } finally {
      controlPlane.run(remove);
    }
  }
}
