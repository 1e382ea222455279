package dev.firedrill.cli;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.SigningKey;
import dev.firedrill.report.evidence.AuditDocument;
import dev.firedrill.report.evidence.CheckedRun;
import dev.firedrill.report.overview.SavedRuns;
import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.DisplayText;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.WritableFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill evidence}: writes one document about the signed runs of a period. */
@Command(
    name = "evidence",
    description = "Writes a document for auditors about the signed runs of a period.",
    mixinStandardHelpOptions = true)
final class EvidenceCommand implements Callable<Integer> {

  @Mixin private Output output = new Output();

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder of the runs (default: reports/).")
  private Path reports;

  @Option(
      names = "--since",
      paramLabel = "DATE",
      required = true,
      description = "The first day, for example 2026-01-01.")
  private LocalDate since = LocalDate.EPOCH;

  @Option(
      names = "--key",
      paramLabel = "PUB",
      required = true,
      description = "The public key for the signatures from --sign-with.")
  private Path key = Path.of("");

  @Option(
      names = "--scope",
      paramLabel = "TEXT",
      description = "The systems that the runs stand for.")
  private String scope = "not named";

  @Option(names = "--owner", paramLabel = "NAME", description = "The responsible person or team.")
  private String owner = "not named";

  @Option(
      names = "--follow-up",
      paramLabel = "TEXT",
      description = "A planned task; you can repeat the option.")
  private List<String> followUps = new ArrayList<>();

  EvidenceCommand(ProjectFiles home) {
    this.reports = home.reports();
  }

  @Override
  public Integer call() throws IOException {
    PublicKey signer = SigningKey.publicKey("--key", key);
    SavedRuns saved = SavedRuns.below(reports);
    List<CheckedRun> runs =
        saved.runs().stream()
            .filter(each -> inPeriod(each.folder()))
            .map(each -> CheckedRun.of(each, Optional.of(signer)).inOwnFolder())
            .filter(
                each ->
                    !each.changes().isEmpty()
                        || !day(each.saved().run().startedAt()).isBefore(since))
            .toList();
    long signed = runs.stream().filter(each -> each.changes().isEmpty()).count();
    if (signed == 0) {
      throw new CommandRefused(
          List.of(
              "%s has %d runs since %s, and none has a valid signature for %s. Next: use --sign-with for run or certify; verify-evidence names changed files. No document was written"
                  .formatted(
                      reports,
                      runs.size() + saved.damaged().stream().filter(this::inPeriod).count(),
                      since,
                      key)),
          ExitCode.INCONCLUSIVE);
    }
    WritableFolder.require("--reports", reports);
    AuditDocument document =
        new AuditDocument(
            since,
            day(new MonotonicTimeSource().now()),
            scope,
            owner,
            signer,
            runs,
            saved.damaged().stream().filter(this::inPeriod).toList(),
            followUps);
    Path page = Files.writeString(reports.resolve("evidence.html"), document.html());
    return output.end(
        new EvidenceResult(signed, document.deviations(), DisplayText.path(page).toString()));
  }

  /** Uses the name of the folder, because the date in a changed file cannot be trusted. */
  private boolean inPeriod(Path run) {
    return run.getFileName().toString().compareTo(since.format(DateTimeFormatter.BASIC_ISO_DATE))
        >= 0;
  }

  private static LocalDate day(Instant at) {
    return LocalDate.ofInstant(at, ZoneOffset.UTC);
  }

  /** The result of the command. */
  record EvidenceResult(long signedRuns, List<String> deviations, String report)
      implements CommandOutcome {

    @Override
    public int exitCode() {
      return ExitCode.OK;
    }

    @Override
    public List<String> lines() {
      return List.of(
          "runs       %d with a valid signature".formatted(signedRuns),
          "deviations " + deviations.size(),
          "report     " + report);
    }
  }
}
