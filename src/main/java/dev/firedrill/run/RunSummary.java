package dev.firedrill.run;

import dev.firedrill.history.FaultObservation.FaultHealed;
import dev.firedrill.history.History;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.history.StepAdvice;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Version;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.timeline.RunFigures;
import dev.firedrill.report.timeline.VersionChange;
import dev.firedrill.verdict.Expectation;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code run}. As JSON it has numbers with their unit in the key; a figure that was
 * not measured is null.
 *
 * @param scenario the scenario
 * @param version the version of the cluster at the start, or null if the backend chooses it
 * @param endVersion the version that the cluster should have at the end
 * @param newestVersion the newest version to which a component was observed to change, or null
 * @param backend the backend
 * @param simulated true if no real cluster was used
 * @param seed the seed
 * @param trace a digest of all events, equal for equal simulated runs; empty for real clusters
 * @param objective the recovery objective, or null for a planned change
 * @param objectiveLimitSeconds how long the recovery may take, or null
 * @param tookSeconds how long the recovery, or else the planned change, took
 * @param requests how many requests the workload was sent
 * @param failedRequests how many of them failed
 * @param failedRequestsRemark when they failed, if a fault excuses them; can be empty
 * @param longestApiGapSeconds the longest time without an answer of the API
 * @param acknowledgedWrites how many writes the API acknowledged
 * @param lostWrites how many of them were missing at the end
 * @param removedFault how Firedrill removed the fault that the runbook left, or null
 * @param advice how many recommendations the steps gave; the report lists them
 * @param interrupted true if a request to stop ended the run
 * @param verdict the verdict
 * @param asExpected true if it is the verdict that the scenario's author expects
 * @param expectedReason the text that a finding must contain, or an empty text
 * @param findings every finding that is not a PASS
 * @param report the report page
 * @param folder the run folder
 */
public record RunSummary(
    String scenario,
    @Nullable String version,
    String endVersion,
    @Nullable String newestVersion,
    String backend,
    boolean simulated,
    long seed,
    String trace,
    @Nullable String objective,
    @Nullable Double objectiveLimitSeconds,
    @Nullable Double tookSeconds,
    @Nullable Long requests,
    @Nullable Long failedRequests,
    String failedRequestsRemark,
    @Nullable Double longestApiGapSeconds,
    long acknowledgedWrites,
    @Nullable Long lostWrites,
    @Nullable String removedFault,
    long advice,
    boolean interrupted,
    Outcome verdict,
    boolean asExpected,
    String expectedReason,
    List<Finding> findings,
    String report,
    String folder)
    implements CommandOutcome {

  /** Sums up a finished run. */
  public static RunSummary of(RunResult result) {
    RunDescription run = result.folder().description();
    Optional<RecoveryObjective> objective = RecoveryObjective.find(run.row());
    RunFigures figures = RunFigures.of(run, result.history());
    return new RunSummary(
        run.scenario(),
        run.version() == null ? null : run.version().toString(),
        run.expectations().version().toString(),
        VersionChange.newest(result.history()).map(Version::toString).orElse(null),
        run.backend(),
        run.simulated(),
        run.seed().value(),
        result.trace(),
        objective.map(RecoveryObjective::key).orElse(null),
        seconds(objective.map(RecoveryObjective::upperBound).orElse(null)),
        seconds(figures.took()),
        figures.requests(),
        figures.failedRequests(),
        figures.remark(),
        seconds(figures.longestApiGap()),
        figures.acknowledgedWrites(),
        figures.lostWrites(),
        removedFault(result.history()),
        result
            .history()
            .of(StepFinished.class)
            .flatMap(step -> StepAdvice.in(step.detail()).stream())
            .distinct()
            .count(),
        result.interrupted(),
        result.verdict().outcome(),
        Expectation.isMet(run.expected(), result.verdict()),
        run.expected().reason(),
        result.verdict().problems(),
        result.folder().page().toString(),
        result.folder().path().toString());
  }

  private static @Nullable String removedFault(History history) {
    return history
        .scenarioFault()
        .flatMap(
            fault ->
                history
                    .of(FaultHealed.class)
                    .filter(healed -> healed.id().equals(fault.id()) && healed.healed())
                    .reduce((earlier, later) -> later))
        .map(FaultHealed::leftByRunbook)
        .filter(left -> !left.isEmpty())
        .orElse(null);
  }

  private static @Nullable Double seconds(@Nullable Duration length) {
    return length == null ? null : length.toMillis() / 1000.0;
  }

  @Override
  public int exitCode() {
    return verdict.exitCode();
  }

  @Override
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (interrupted) {
      lines.add("stopped    the run was interrupted. Next: start it again with the same command");
    }
    lines.add("scenario   %s on backend %s, seed %d".formatted(scenario, backend, seed));
    lines.add("versions   " + versionsText());
    if (objective != null && objectiveLimitSeconds != null) {
      lines.add("objective  %s: the limit is %s".formatted(objective, text(objectiveLimitSeconds)));
    }
    String scope = simulated ? " of simulated time" : ", without the steps before and after";
    lines.add("took       " + took() + (tookSeconds == null ? "" : scope));
    lines.add("requests   " + requestsText());
    lines.add("API gap    " + (longestApiGapSeconds == null ? "not measured" : gap()));
    lines.add("data loss  " + dataLoss());
    if (removedFault != null) {
      lines.add("fault      " + removedFault + ", by Firedrill and not by the runbook");
    }
    lines.add("verdict    " + verdictText());
    // After an interruption, evidence is missing for most checks.
    findings.stream()
        .filter(finding -> !interrupted || finding.outcome() != Outcome.INCONCLUSIVE)
        .forEach(finding -> lines.add(line(finding)));
    if (advice > 0) {
      lines.add("advice     %d, in the report".formatted(advice));
    }
    lines.add("report     " + DisplayText.path(Path.of(report)));
    return lines;
  }

  /** The versions at the start and at the end. */
  public String versionsText() {
    if (version == null || version.equals(endVersion)) {
      return endVersion;
    }
    if (newestVersion == null) {
      return "%s; no upgrade to %s was observed".formatted(version, endVersion);
    }
    if (verdict != Outcome.PASS && newestVersion.equals(endVersion)) {
      return "%s, with the target %s".formatted(version, endVersion);
    }
    return "%s to %s%s"
        .formatted(
            version,
            newestVersion,
            newestVersion.equals(endVersion) ? "" : "; %s was not reached".formatted(endVersion));
  }

  /** The measured time as people read it. */
  public String took() {
    return tookSeconds == null ? "not measured" : text(tookSeconds);
  }

  /** How many requests failed. */
  public String requestsText() {
    if (requests == null || failedRequests == null) {
      return "not measured";
    }
    return "%d of %d failed%s"
        .formatted(
            failedRequests,
            requests,
            failedRequestsRemark.isEmpty() ? "" : ", " + failedRequestsRemark);
  }

  private String gap() {
    return text(longestApiGapSeconds) + ", the longest";
  }

  /** What the ledger says about acknowledged writes. */
  public String dataLoss() {
    if (lostWrites == null) {
      return "not measured";
    }
    return lostWrites == 0
        ? "none of %d acknowledged writes".formatted(acknowledgedWrites)
        : "%d of %d acknowledged writes%s"
            .formatted(
                lostWrites,
                acknowledgedWrites,
                verdict == Outcome.PASS ? ", all later than the last backup" : "");
  }

  private String verdictText() {
    if (verdict == Outcome.PASS) {
      return asExpected ? "PASS" : "PASS, although the scenario expects a FAIL";
    }
    if (verdict != Outcome.FAIL || expectedReason.isEmpty()) {
      return verdict.name();
    }
    return asExpected
        ? "FAIL, as expected"
        : "FAIL, but no finding contains the expected reason \"%s\"".formatted(expectedReason);
  }

  /** Seconds as people read them. */
  public static String text(double seconds) {
    return DisplayText.precise(Duration.ofMillis(Math.round(seconds * 1000)));
  }

  /** A finding in one line. It has room for several problems that preflight found. */
  public static String line(Finding finding) {
    String whole = finding.summary().replace('\n', ' ');
    String shown = DisplayText.cut(whole, 1200);
    return "  %-13s %s: %s%s"
        .formatted(
            finding.outcome(),
            finding.checker(),
            shown,
            shown.equals(whole) ? "" : " (the rest is in the report)");
  }

  /** At most ten lines, for a comment on a change. */
  @Override
  public List<String> markdown() {
    List<String> lines = new ArrayList<>();
    lines.add("### Firedrill: %s: %s".formatted(scenario, verdictText()));
    lines.add("- %s on backend %s, seed %d".formatted(versionsText(), backend, seed));
    lines.add(
        "- Took: "
            + took()
            + (objectiveLimitSeconds == null ? "" : ", limit " + text(objectiveLimitSeconds)));
    lines.add("- Requests: " + requestsText());
    lines.add("- API gap: " + (longestApiGapSeconds == null ? "not measured" : gap()));
    lines.add("- Data loss: " + dataLoss());
    findings.stream()
        .limit(3)
        .forEach(
            each ->
                lines.add(
                    "- **%s** %s: `%s`"
                        .formatted(
                            each.outcome(),
                            each.checker(),
                            DisplayText.cut(each.summary().replaceAll("[`\n]", " "), 300))));
    lines.add("- Report with all findings: `%s`".formatted(DisplayText.path(Path.of(report))));
    return lines;
  }
}
