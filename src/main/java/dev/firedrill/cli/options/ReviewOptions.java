package dev.firedrill.cli.options;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.rehearse.ClusterRehearsal;
import dev.firedrill.rehearse.CopyReview;
import dev.firedrill.rehearse.RehearsalFolder;
import dev.firedrill.rehearse.RehearsalResult;
import dev.firedrill.rehearse.ReviewResult;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.AuditedRequests;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.ObjectChange;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.verdict.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code rehearse} that review a cluster, or a change of its objects. */
public final class ReviewOptions {
  @Option(
      names = "--audit",
      description = "Reviews access, Pod Security, network policies and capacity as they are.")
  private boolean audit;

  @Option(
      names = "--apply",
      paramLabel = "FILE",
      description =
          "Rehearses these manifests: roles, policies, labels, workloads. Can be repeated.")
  private List<Path> applied = new ArrayList<>();

  @Option(
      names = "--delete",
      paramLabel = "FILE",
      description = "Rehearses the deletion of the objects in this file. Can be repeated.")
  private List<Path> deleted = new ArrayList<>();

  @Option(
      names = "--audit-log",
      paramLabel = "FILE",
      description = "With --apply or --delete: shows which permissions the workloads use.")
  private @Nullable Path log;

  /**
   * Reads the files, and returns the requested review; empty for an upgrade.
   *
   * @throws CommandRefused if the options contradict each other, or a file is not valid
   */
  public Optional<Function<CopyReview, ReviewResult>> requested(boolean upgrade) {
    boolean change = !applied.isEmpty() || !deleted.isEmpty();
    if (Stream.of(upgrade, audit, change).filter(given -> given).count() != 1
        || log != null && !change) {
      throw new CommandRefused(
          List.of(
              "expected one task: --to VERSION, or --audit, or --apply and --delete with an optional --audit-log"));
    }
    if (!change) {
      return upgrade ? Optional.empty() : Optional.of(CopyReview::audit);
    }
    try {
      ObjectChange objects = new ObjectChange(read(applied), read(deleted));
      AuditedRequests requests = log == null ? AuditedRequests.NONE : AuditedRequests.read(log);
      return Optional.of(copy -> copy.rehearse(objects, requests));
    } catch (IOException unreadable) {
      throw new CommandRefused(List.of(String.valueOf(unreadable.getMessage())));
    }
  }

  private static List<ApiObject> read(List<Path> files) throws IOException {
    return files.isEmpty() ? List.of() : ClusterRehearsal.of(files).objects();
  }

  /** Saves and prints the result, and returns the exit code. */
  public static int end(ReviewResult result, Output output, Path reports, Severity failOn) {
    RehearsalFolder folder =
        RehearsalFolder.create(reports, new MonotonicTimeSource().now(), result);
    if (output.isJson()) {
      output.json(result);
    } else {
      result.lines().forEach(output::line);
      output.line("");
      output.line("report     " + folder.page());
    }
    if (result.has(failOn)) {
      return Outcome.FAIL.exitCode();
    }
    return result.answer() == RehearsalResult.Answer.YES ? ExitCode.OK : ExitCode.INCONCLUSIVE;
  }
}
