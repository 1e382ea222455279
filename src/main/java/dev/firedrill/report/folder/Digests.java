package dev.firedrill.report.folder;

import dev.firedrill.model.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The digests of all files of a report or certification, in the format of {@code sha256sum}. So
 * evidence that was changed after the run is found.
 */
public final class Digests {

  static final String FILE = "SHA256SUMS";
  private static final String SEPARATOR = "  ";

  private Digests() {}

  /**
   * Writes the digests into the folder.
   *
   * @throws UncheckedIOException if a file cannot be read or written
   */
  public static void write(Path run) {
    try {
      List<String> lines = new ArrayList<>();
      for (Path file : ReportCopy.linked(run)) {
        if (!file.toString().startsWith(FILE)) {
          lines.add(Sha256.hex(Files.readAllBytes(run.resolve(file))) + SEPARATOR + file);
        }
      }
      Files.write(run.resolve(FILE), lines);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the digests of " + run, e);
    }
  }

  /**
   * Each file that is missing, or was changed or added after the run, as a sentence.
   *
   * @throws UncheckedIOException if a file cannot be read
   */
  public static List<String> changes(Path run) {
    Path digests = run.resolve(FILE);
    if (!Files.exists(digests)) {
      return List.of(FILE + " is missing: the run was interrupted, or its report is incomplete");
    }
    try {
      List<String> changes = new ArrayList<>();
      Set<Path> added = new TreeSet<>(ReportCopy.linked(run));
      added.removeIf(file -> file.toString().startsWith(FILE));
      for (String line : Files.readAllLines(digests)) {
        String[] digest = line.split(SEPARATOR, 2);
        Path file = run.resolve(digest[digest.length - 1]);
        added.remove(run.relativize(file));
        if (!Files.exists(file)) {
          changes.add(run.relativize(file) + " is missing");
        } else if (!Sha256.hex(Files.readAllBytes(file)).equals(digest[0])) {
          changes.add(run.relativize(file) + " was changed after the run");
        }
      }
      added.forEach(file -> changes.add(file + " was added after the run"));
      return changes;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot compare the digests of " + run, e);
    }
  }
}
