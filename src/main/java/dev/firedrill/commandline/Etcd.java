package dev.firedrill.commandline;

import dev.firedrill.ports.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Command lines of etcdctl and etcdutl 3.5. They run inside the etcd container, which contains
 * these programs.
 */
public final class Etcd {

  private static final Duration LONG = Duration.ofMinutes(5);

  private Etcd() {}

  /**
   * What etcdctl needs for a verified connection to the local member.
   *
   * @param endpoint the client URL of the member
   * @param ca the CA of etcd
   * @param certificate a client certificate that etcd accepts
   * @param key its private key
   */
  public record Credentials(String endpoint, String ca, String certificate, String key) {

    /** For a member that listens on the loopback interface. */
    public Credentials(String ca, String certificate, String key) {
      this("https://127.0.0.1:2379", ca, certificate, key);
    }
  }

  /** Prints the status of the local member as JSON. */
  public static String[] status(Credentials credentials) {
    return etcdctl(credentials, "endpoint", "status", "--write-out", "json");
  }

  /** Prints the value of a key; nothing if the key does not exist. */
  public static String[] value(Credentials credentials, String key) {
    return etcdctl(credentials, "get", key, "--print-value-only");
  }

  /** Removes every alarm, even if its cause still exists, and prints the removed alarms. */
  public static String[] disarm(Credentials credentials) {
    return etcdctl(credentials, "alarm", "disarm");
  }

  /**
   * Deletes all revisions before that one. It ends after the local member has removed them from its
   * database. The file keeps its size.
   */
  public static String[] compact(Credentials credentials, long revision) {
    return etcdctl(credentials, "compact", Long.toString(revision), "--physical");
  }

  /** Removes free space from the database file of the local member, which does not answer then. */
  public static String[] defragment(Credentials credentials) {
    return etcdctl(credentials, "defrag");
  }

  private static String[] etcdctl(Credentials credentials, String... words) {
    List<String> line =
        new ArrayList<>(
            List.of(
                "etcdctl",
                "--endpoints",
                credentials.endpoint(),
                "--cacert",
                credentials.ca(),
                "--cert",
                credentials.certificate(),
                "--key",
                credentials.key(),
                "--command-timeout",
                LONG.toSeconds() + "s"));
    line.addAll(List.of(words));
    return line.toArray(String[]::new);
  }

  /** Saves a snapshot of the local member. */
  public static String[] snapshotSave(String file, Credentials credentials) {
    return List.of(
            "etcdctl",
            "--endpoints",
            credentials.endpoint(),
            "--cacert",
            credentials.ca(),
            "--cert",
            credentials.certificate(),
            "--key",
            credentials.key(),
            "snapshot",
            "save",
            file)
        .toArray(String[]::new);
  }

  /**
   * Reads the whole database of a snapshot and prints its facts as JSON. It does not check the
   * digest of the file.
   */
  public static String[] snapshotStatus(String file) {
    return new String[] {"etcdutl", "snapshot", "status", file, "--write-out", "json"};
  }

  /** Reads a snapshot with the etcdutl program at that path. */
  public static Command snapshotStatus(String etcdutl, String file) {
    return Command.of(etcdutl, "snapshot", "status", file, "--write-out", "json").within(LONG);
  }

  /** Restores a snapshot as the data of a cluster with one member, at the same revision. */
  public static Command snapshotRestore(String etcdutl, String file, String dataFolder) {
    return Command.of(etcdutl, "snapshot", "restore", file, "--data-dir", dataFolder).within(LONG);
  }

  /**
   * Restores a snapshot as the data of one member. It raises the revisions by a billion and marks
   * the old ones as compacted (3.5.10 and later; etcd#16028). Otherwise watchers would wait for
   * revisions that no longer exist.
   */
  public static Command snapshotRestore(
      String etcdutl,
      String file,
      String dataFolder,
      String name,
      String peerUrl,
      String initialCluster,
      String token) {
    return Command.of(
            etcdutl,
            "snapshot",
            "restore",
            file,
            "--data-dir",
            dataFolder,
            "--name",
            name,
            "--initial-advertise-peer-urls",
            peerUrl,
            "--initial-cluster",
            initialCluster,
            "--initial-cluster-token",
            token,
            "--bump-revision",
            "1000000000",
            "--mark-compacted")
        .within(LONG);
  }
}
