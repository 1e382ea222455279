package dev.firedrill.commandline;

import dev.firedrill.ports.Command;
import java.time.Duration;

/**
 * Command lines of sqlite3, version 3.27 or newer, for the database in which kine keeps a cluster.
 */
public final class Sqlite {

  private static final String FACTS =
      "SELECT (SELECT integrity_check FROM pragma_integrity_check(1)), COALESCE(MAX(id), 0),"
          + " COUNT(*), (SELECT page_count * page_size FROM pragma_page_count, pragma_page_size)"
          + " FROM kine";

  private static final Duration LONG = Duration.ofMinutes(5);

  private Sqlite() {}

  /**
   * Writes a copy of a database, which programs may change meanwhile. The copy is one complete file
   * and contains all changes up to one moment.
   *
   * @param copy a path without quotes, where no file exists
   */
  public static Command copy(String database, String copy) {
    return Command.of("sqlite3", "-readonly", database, "VACUUM INTO '" + copy + "'").within(LONG);
  }

  /**
   * Reads the whole database. Prints the result of the integrity check, the revision, the number of
   * rows, and the size in bytes, with {@code |} between them.
   */
  public static Command facts(String database) {
    return Command.of("sqlite3", "-readonly", database, FACTS).within(LONG);
  }

  /**
   * Prints the newest value of a key; nothing if the key never existed.
   *
   * @param key a key without quotes
   */
  public static Command value(String database, String key) {
    String query = "SELECT value FROM kine WHERE name = '%s' ORDER BY id DESC LIMIT 1";
    return Command.of("sqlite3", "-readonly", database, query.formatted(key));
  }
}
