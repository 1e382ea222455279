package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Sqlite;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.EtcdNode;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.util.List;

/**
 * The SQLite database of the only k3s server. kine, a part of k3s, gives the API server access to
 * it. For operations it is an etcd cluster with one member.
 */
final class K3sSqliteNode implements EtcdNode {

  private static final String INTACT = "ok";
  private static final int FACTS = 4;

  /** The digits of the SHA-256 that identify a copy. */
  private static final int DIGITS = 8;

  @Override
  public String memberName(NodeShell controlPlane) {
    return controlPlane.node().value();
  }

  @Override
  public boolean addsItself() {
    return true;
  }

  /** SQLite has no elections. An interruption may be as long as with one etcd member. */
  @Override
  public Duration electionTimeout() {
    return new K3sEtcdNode(Flavor.K3S).electionTimeout();
  }

  @Override
  public String database(NodeShell controlPlane) {
    return Flavor.K3S.files(controlPlane).sqlite();
  }

  @Override
  public boolean hasData(NodeShell controlPlane) {
    return RequiredCommand.exists(controlPlane, database(controlPlane));
  }

  @Override
  public void destroyData(NodeShell controlPlane) {
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", Flavor.K3S.files(controlPlane).db()));
    Flavor.K3S.server().kill(controlPlane);
  }

  @Override
  public String setDataAside(NodeShell controlPlane, String label) {
    String folder = Flavor.K3S.files(controlPlane).db();
    if (!RequiredCommand.exists(controlPlane, folder)) {
      return "";
    }
    String aside = folder + "-" + label;
    RequiredCommand.run(controlPlane, RequiredCommand.move(folder, aside));
    return aside;
  }

  @Override
  public void joinExisting(NodeShell controlPlane, List<String> members) {
    throw new UnsupportedOperationException(
        "joining " + members + ": a server with SQLite is always the only one");
  }

  /**
   * Follows "Backup and Restore with SQLite" of the k3s documentation. The whole folder is
   * replaced, because SQLite would apply an old write-ahead log to the restored database.
   */
  @Override
  public void restore(NodeShell controlPlane, Restoration restoration) {
    read(controlPlane, restoration.snapshot());
    setDataAside(controlPlane, restoration.label());
    RequiredCommand.run(
        controlPlane, Command.of("mkdir", "-p", "-m", "0700", Flavor.K3S.files(controlPlane).db()));
    RequiredCommand.run(
        controlPlane, RequiredCommand.move(restoration.snapshot(), database(controlPlane)));
  }

  @Override
  public Snapshot readSnapshot(NodeShell controlPlane, String file) {
    return read(controlPlane, file);
  }

  /** A restored database is the file itself, so reading it is the whole rehearsal. */
  @Override
  public Snapshot rehearse(NodeShell controlPlane, String file) {
    return read(controlPlane, file);
  }

  /** Reads a whole database that no program changes. */
  static Snapshot read(NodeShell node, String file) {
    String printed = RequiredCommand.run(node, Sqlite.facts(file)).strip();
    String[] facts = printed.split("\\|");
    if (facts.length != FACTS || !facts[0].equals(INTACT)) {
      throw UnexpectedContent.on(
          node.node(),
          file,
          "an intact SQLite database",
          printed,
          "use another backup, and check the disk; the datastore was not changed");
    }
    String digest = RequiredCommand.run(node, Command.of("sha256sum", file)).substring(0, DIGITS);
    return new Snapshot(
        file, digest, Long.parseLong(facts[1]), Long.parseLong(facts[2]), Long.parseLong(facts[3]));
  }
}
