package dev.firedrill.run.cluster;

import dev.firedrill.backup.BackupSet;
import dev.firedrill.backup.SetManifest;
import dev.firedrill.run.BackupLocation;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backup sets of a real cluster. Each set is in its own folder, named by its start time in
 * milliseconds. Firedrill never deletes a set; the operator decides how long to keep it.
 */
public final class ClusterBackups {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /**
   * The sets of {@code firedrill backup}. The folder also contains the sets of upgrades, which are
   * not complete.
   */
  private static final Pattern SET =
      Pattern.compile("(\\d{8}T\\d{6}(?:\\.\\d{3})?Z)/" + Pattern.quote(SetManifest.NAME));

  private final BackupLocation place;
  private final String cluster;

  public ClusterBackups(BackupLocation place, String cluster) {
    this.place = place;
    this.cluster = cluster;
  }

  /** Returns a new set that starts now. */
  public BackupSet newSet(Instant now) {
    return place.in(cluster + "/" + TIME.format(now));
  }

  /** Returns the newest complete set, or empty if there is none. */
  Optional<BackupSet> newest() {
    return place.names(cluster).stream()
        .map(SET::matcher)
        .filter(Matcher::matches)
        .map(set -> set.group(1))
        .max(Comparator.naturalOrder())
        .map(folder -> place.in(cluster + "/" + folder));
  }

  /** Returns the newest complete set, or an empty set if there is none. */
  public BackupSet newestOrEmpty() {
    return newest().orElseGet(() -> place.in(cluster));
  }

  /**
   * Returns the newest complete set.
   *
   * @throws CommandRefused if there is none
   */
  public BackupSet requireNewest() {
    return newest()
        .orElseThrow(
            () ->
                new CommandRefused(
                    List.of(
                        "no backup of cluster %s in %s; \"firedrill backup\" creates one. The backups of upgrades are kept apart"
                            .formatted(cluster, place.in(cluster).place())),
                    ExitCode.INCONCLUSIVE));
  }
}
