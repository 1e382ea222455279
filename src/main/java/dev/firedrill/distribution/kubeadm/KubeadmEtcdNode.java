package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.EtcdNode;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.model.NodeName;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The etcd member as a static pod. If there is data, etcd ignores its flags for the initial
 * cluster.
 */
final class KubeadmEtcdNode implements EtcdNode {

  private static final String SCRATCH = "/var/lib/firedrill-rehearsal";
  private static final Pattern CLUSTER = Pattern.compile("(?m)^(\\s*- --initial-cluster)=.*\\R");
  private static final Pattern STATE = Pattern.compile("(?m)^\\s*- --initial-cluster-state=.*\\R");

  @Override
  public String memberName(NodeShell controlPlane) {
    return StaticPod.find(controlPlane, NodeFiles.ETCD)
        .flatMap(pod -> pod.flag("name"))
        .orElse(controlPlane.node().value());
  }

  @Override
  public boolean addsItself() {
    return false;
  }

  /** The default of etcd, which kubeadm does not change. */
  @Override
  public Duration electionTimeout() {
    return Duration.ofSeconds(1);
  }

  @Override
  public String database(NodeShell controlPlane) {
    return data(controlPlane) + "/snap/db";
  }

  /** The folder that etcd creates in its data folder. */
  private static String data(NodeShell controlPlane) {
    return NodeFiles.on(controlPlane).etcdData() + "/member";
  }

  @Override
  public boolean hasData(NodeShell controlPlane) {
    return RequiredCommand.exists(controlPlane, data(controlPlane));
  }

  @Override
  public void destroyData(NodeShell controlPlane) {
    // Read the ID first: without its data, the member may end and restart in a new container.
    Optional<String> container = Crictl.containerId(controlPlane, "etcd");
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", data(controlPlane)));
    container.ifPresent(id -> RequiredCommand.run(controlPlane, Crictl.stopAtOnce(id)));
  }

  @Override
  public String setDataAside(NodeShell controlPlane, String label) {
    String folder = NodeFiles.on(controlPlane).etcdData();
    if (!RequiredCommand.exists(controlPlane, folder + "/member")) {
      return "";
    }
    String aside = folder + "-" + label;
    RequiredCommand.run(controlPlane, RequiredCommand.move(folder + "/member", aside));
    return aside;
  }

  @Override
  public void joinExisting(NodeShell controlPlane, List<String> members) {
    String file = StaticPod.require(controlPlane, NodeFiles.ETCD).file();
    String manifest = new String(controlPlane.read(file), StandardCharsets.UTF_8);
    controlPlane.write(
        file,
        joining(controlPlane.node(), manifest, members).getBytes(StandardCharsets.UTF_8),
        "0600");
  }

  /** Changes the manifest for a member that joins an existing cluster. */
  static String joining(NodeName node, String manifest, List<String> members) {
    Matcher cluster = CLUSTER.matcher(STATE.matcher(manifest).replaceAll(""));
    if (!cluster.find()) {
      throw UnexpectedContent.on(
          node,
          "the manifest of etcd",
          "a flag --initial-cluster",
          manifest,
          "restore the manifest of kubeadm");
    }
    return cluster.replaceFirst(
        "$1=" + Matcher.quoteReplacement(String.join(",", members)) + "\n$1-state=existing\n");
  }

  @Override
  public void restore(NodeShell controlPlane, Restoration restoration) {
    String folder = NodeFiles.on(controlPlane).etcdData();
    String restored = folder + "-restored";
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", restored));
    try (EtcdPrograms programs =
        EtcdPrograms.mounted(controlPlane, ScratchEtcd.image(controlPlane))) {
      RequiredCommand.run(
          controlPlane,
          Etcd.snapshotRestore(
              programs.etcdutl(),
              restoration.snapshot(),
              restored,
              restoration.name(),
              restoration.peerUrl(),
              String.join(",", restoration.members()),
              restoration.token()));
    }
    setDataAside(controlPlane, restoration.label());
    RequiredCommand.run(controlPlane, RequiredCommand.makeFolder(folder));
    RequiredCommand.run(
        controlPlane, RequiredCommand.move(restored + "/member", folder + "/member"));
  }

  @Override
  public Snapshot readSnapshot(NodeShell controlPlane, String file) {
    try (EtcdPrograms programs =
        EtcdPrograms.mounted(controlPlane, ScratchEtcd.image(controlPlane))) {
      return Snapshot.read(controlPlane, programs.etcdutl(), file);
    }
  }

  @Override
  public Snapshot rehearse(NodeShell controlPlane, String file) {
    Command remove = Command.of("rm", "-rf", SCRATCH);
    RequiredCommand.run(controlPlane, remove);
    try (EtcdPrograms programs =
        EtcdPrograms.mounted(controlPlane, ScratchEtcd.image(controlPlane))) {
      RequiredCommand.run(controlPlane, Etcd.snapshotRestore(programs.etcdutl(), file, SCRATCH));
      String database = SCRATCH + "/member/snap/db";
      return Snapshot.read(controlPlane, programs.etcdutl(), database);
    } finally {
      controlPlane.run(remove);
    }
  }
}
