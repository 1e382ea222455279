package dev.firedrill.rehearse;

import dev.firedrill.report.folder.ReportJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * The folder of a rehearsal: {@code index.html}, {@code result.json}, and the upgrade as a scenario
 * file.
 *
 * @param path the folder
 */
public record RehearsalFolder(Path path) {

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /**
   * Writes the files to {@code rehearse/<time>/}.
   *
   * @param reports the folder of all reports
   * @param now the current time
   * @throws UncheckedIOException if that is not possible
   */
  public static RehearsalFolder create(Path reports, Instant now, RehearsalResult result) {
    Path path = reports.resolve("rehearse").resolve(NAME.format(now));
    try {
      Files.createDirectories(path);
      Files.writeString(path.resolve("index.html"), RehearsalPage.of(result));
      ReportJson.write(path.resolve("result.json"), result);
      Runbook runbook =
          new Runbook(
              result.nodes(),
              result.findings().stream()
                  .anyMatch(finding -> finding.object().equals(StaticChecks.EMPTY_DIRS)));
      if (runbook.isPossible()) {
        Path file = path.resolve(Runbook.FILE);
        Files.writeString(file, runbook.scenario(file.toString(), result.from(), result.to()));
        Files.writeString(path.resolve(Runbook.CLUSTER), runbook.topology());
      }
      return new RehearsalFolder(path);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the report to " + path, e);
    }
  }

  /** The page. */
  public Path page() {
    return path.resolve("index.html");
  }

  /**
   * Writes the page and the data of a review to {@code review/<time>/}.
   *
   * @throws UncheckedIOException if that is not possible
   */
  public static RehearsalFolder create(Path reports, Instant now, ReviewResult result) {
    try {
      Path path =
          Files.createTempDirectory(
              Files.createDirectories(reports.resolve("review")), NAME.format(now) + "-");
      Files.writeString(path.resolve("index.html"), ReviewPage.of(result));
      ReportJson.write(path.resolve("result.json"), result);
      return new RehearsalFolder(path);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the report below " + reports, e);
    }
  }
}
