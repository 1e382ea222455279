package dev.firedrill.run.cluster;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.CheckMade;
import dev.firedrill.history.StepAdvice;
import dev.firedrill.operations.core.Attempt;
import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.ExitCode;
import dev.firedrill.verdict.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of an operation on a real cluster.
 *
 * @param cluster the name of the cluster
 * @param operation the name of the operation
 * @param done true if it succeeded
 * @param detail the result, or the reason of the failure
 * @param checks all checks of the operation
 */
public record OperationResult(
    String cluster, String operation, boolean done, String detail, List<Check> checks)
    implements CommandOutcome {

  /**
   * The result of one check.
   *
   * @param check the name of the check
   * @param object the checked object
   */
  record Check(String check, String object, boolean passed, String expected, String seen) {}

  static OperationResult of(String cluster, String operation, Attempt attempt, History history) {
    boolean done = attempt instanceof Attempt.Done;
    String detail =
        attempt instanceof Attempt.Done ended ? ended.detail() : ((Attempt.Failed) attempt).why();
    // An operation repeats after a temporary refusal. The last result of each check counts.
    Map<List<String>, Check> checks = new LinkedHashMap<>();
    history
        .of(CheckMade.class)
        .forEach(
            each ->
                checks.put(
                    List.of(
                        each.check(),
                        each.object(),
                        isReason(each, detail) && !done ? each.seen() : ""),
                    new Check(
                        each.check(), each.object(), each.passed(), each.expected(), each.seen())));
    return new OperationResult(cluster, operation, done, detail, List.copyOf(checks.values()));
  }

  /** Returns the failed checks. */
  List<Check> failed() {
    return checks.stream().filter(check -> !check.passed()).toList();
  }

  /** Returns 0 if the operation succeeded, 1 if a check failed, and 2 if the result is unknown. */
  @Override
  public int exitCode() {
    if (done) {
      return ExitCode.OK;
    }
    return failed().isEmpty() ? ExitCode.INCONCLUSIVE : Outcome.FAIL.exitCode();
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    failed()
        .forEach(
            each ->
                lines.add(
                    "  FAIL  %s of %s: expected %s, observed %s"
                        .formatted(each.check(), each.object(), each.expected(), each.seen())));
    if (done) {
      lines.add("%s of cluster %s: %s".formatted(operation, cluster, detail));
    } else if (failed().isEmpty()) {
      lines.add("%s of cluster %s failed: %s".formatted(operation, cluster, detail));
    } else {
      lines.add(
          "%s of cluster %s: %d of %d checks failed"
              .formatted(operation, cluster, failed().size(), checks.size()));
      StepAdvice.in(detail).forEach(each -> lines.add(StepAdvice.PREFIX + each));
    }
    return lines;
  }

  /**
   * One object can have several results of a check. None of them may hide a reason of the failure.
   */
  private static boolean isReason(CheckMade check, String detail) {
    return !check.passed()
        && detail.contains(
            "expected %s, observed %s"
                .formatted(check.expected(), check.seen().replaceFirst("\\.$", "")));
  }
}
