package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.etcd.EtcdFailure;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.etcd.SnapshotStatus;
import dev.firedrill.backend.simulated.etcd.SqliteFile;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Invocation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Output;
import dev.firedrill.backend.simulated.machine.Tool;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code sqlite3 -readonly FILE STATEMENT}: copies or checks the database of a server. */
public final class Sqlite3 implements Tool {

  private static final Duration READING = Duration.ofMillis(400);
  private static final Pattern COPY = Pattern.compile("VACUUM INTO '([^']+)'");
  private static final String FACTS =
      "SELECT (SELECT integrity_check FROM pragma_integrity_check(1)),";

  /** Interprets the argument vector. */
  public Sqlite3() {}

  @Override
  public Output run(Invocation invocation) {
    List<String> argv = invocation.argv();
    if (argv.size() != 4 || !argv.get(1).equals("-readonly")) {
      return K3s.notSimulated(invocation);
    }
    Machine machine = invocation.machine();
    Matcher copy = COPY.matcher(argv.get(3));
    invocation.time().takes(READING);
    Optional<byte[]> database = content(machine, argv.get(2));
    if (database.isEmpty()) {
      return Output.failed("Error: unable to open database \"%s\"\n".formatted(argv.get(2)));
    }
    try {
      if (copy.matches()) {
        return copied(machine, database.get(), copy.group(1));
      }
      return argv.get(3).startsWith(FACTS)
          ? facts(SqliteFile.status(database.get()))
          : K3s.notSimulated(invocation);
    } catch (EtcdFailure damaged) {
      return Output.failed("Error: in prepare, " + damaged.getMessage() + "\n");
    }
  }

  private static Output copied(Machine machine, byte[] database, String target) {
    if (machine.disk().full()) {
      return Output.failed("Error: stepping, database or disk is full (13)\n");
    }
    SqliteFile.status(database);
    machine.files().write(target, database);
    return Output.printed("");
  }

  private static Output facts(SnapshotStatus status) {
    return Output.printed(
        "ok|%d|%d|%d\n".formatted(status.revision(), status.totalKey(), status.totalSize()));
  }

  /** The running server has the newest content; SQLite reads it from the write-ahead log. */
  private static Optional<byte[]> content(Machine machine, String file) {
    Files files = machine.files();
    Optional<EtcdMember> running =
        file.equals(Layout.K3S.sqlite()) && files.exists(file)
            ? K3s.server(machine).flatMap(Server::etcd)
            : Optional.empty();
    return running.map(SqliteFile::copy).or(() -> files.read(file));
  }
}
