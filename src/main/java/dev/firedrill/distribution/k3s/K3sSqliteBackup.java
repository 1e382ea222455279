package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Sqlite;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.ports.NodeShell;

/**
 * Backups of a server with SQLite: a copy of its database, and the token. k3s has no command for
 * this. Its documentation copies the folder of the database; sqlite3 makes the copy complete while
 * k3s runs.
 */
final class K3sSqliteBackup extends K3sBackup {

  K3sSqliteBackup() {
    super(Flavor.K3S);
  }

  @Override
  public Snapshot saveSnapshot(NodeShell controlPlane) {
    K3sFiles paths = Flavor.K3S.files(controlPlane);
    String copy = emptyFolder(controlPlane, paths) + "/state.db";
    RequiredCommand.run(controlPlane, Sqlite.copy(paths.sqlite(), copy));
    return K3sSqliteNode.read(controlPlane, copy);
  }
}
