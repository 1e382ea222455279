package dev.firedrill.report.evidence;

import dev.firedrill.model.DurationText;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Sha256;
import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.overview.SavedRun;
import dev.firedrill.report.page.Page;
import dev.firedrill.report.page.Table;
import dev.firedrill.report.timeline.RunFigures;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The runs of a period as one page for auditors. Runs that failed or cannot be trusted are
 * deviations; none is left out.
 *
 * @param since the first day of the period, in UTC
 * @param until its last day
 * @param scope the systems that the runs stand for, in the words of the owner
 * @param owner the responsible person or team
 * @param key the key that the signatures were checked with
 * @param runs the runs, the newest first
 * @param damaged the run folders that cannot be read
 * @param followUps the tasks that the owner has planned
 */
public record AuditDocument(
    LocalDate since,
    LocalDate until,
    String scope,
    String owner,
    PublicKey key,
    List<CheckedRun> runs,
    List<Path> damaged,
    List<String> followUps) {

  private static final String TITLE = "Evidence of recovery tests";

  /** The page, without external resources. */
  public String html() {
    Markup page = new Markup().raw("<!doctype html>\n").open("html", "lang", "en");
    Page.head(page, TITLE, scope);
    page.open("body").open("main", "class", "document");
    page.open("header", "class", "verdict")
        .leaf("h1", TITLE)
        .leaf("p", "%s to %s (UTC)".formatted(since, until))
        .leaf("p", summary())
        .close();
    page.list(
        "Scope",
        List.of(
            "Systems: " + scope,
            "Owner: " + owner,
            "Runs: %d; with a valid signature: %d; of these on real clusters: %d"
                .formatted(
                    runs.size() + damaged.size(),
                    trusted().count(),
                    trusted().filter(each -> !each.run().simulated()).count()),
            "SHA-256 of the public key (DER): " + Sha256.hex(key.getEncoded())));
    objectives(page);
    page.list("Deviations", deviations());
    page.list("Not tested", notTested());
    page.list(
        "Follow-ups",
        Stream.of(
                open(),
                damaged.stream()
                    .map(
                        folder ->
                            "Find out why %s is damaged, and repeat it.".formatted(name(folder))),
                followUps.stream())
            .flatMap(each -> each)
            .toList());
    allRuns(page);
    requirements(page);
    page.open("section", "class", "sign-off").leaf("h2", "Sign-off");
    Table table = new Table(page, "Role", "Name", "Date", "Signature");
    table.row("Owner", owner, "", "");
    table.row("Approver", "", "", "");
    table.end();
    return page.close().close().close().close().line().toString();
  }

  /** One sentence for each run that should prove a success, and does not. */
  public List<String> deviations() {
    return Stream.concat(
            runs.stream()
                .filter(each -> each.saved().run().expected().pass() || !each.changes().isEmpty())
                .filter(each -> !each.problems().isEmpty())
                .map(
                    each ->
                        name(each.saved().folder()) + ": " + String.join("; ", each.problems())),
            damaged.stream().map(folder -> name(folder) + ": the files cannot be read"))
        .toList();
  }

  private Stream<SavedRun> trusted() {
    return runs.stream().filter(each -> each.changes().isEmpty()).map(CheckedRun::saved);
  }

  /** The newest run on a real cluster, or else the newest simulated one. */
  private Optional<SavedRun> proof(RecoveryObjective objective) {
    return trusted()
        .filter(each -> each.run().expected().pass() && each.run().row().equals(objective.key()))
        .sorted(Comparator.comparing(each -> each.run().simulated()))
        .findFirst();
  }

  private void objectives(Markup page) {
    page.open("section").leaf("h2", "Recovery objectives");
    page.leaf(
        "p",
        "Each line shows the newest signed run on a real cluster, or else the newest simulated one. A PASS permits lost writes only after a restore, and only those since the last backup.",
        "class",
        "quiet");
    Table table =
        new Table(page, "Disaster", "Limit (RTO)", "Measured", "Lost writes", "Verdict", "Run");
    for (RecoveryObjective objective : RecoveryObjective.values()) {
      String limit = DurationText.text(objective.upperBound());
      proof(objective)
          .ifPresentOrElse(
              run ->
                  table.row(
                      objective.fault(),
                      limit,
                      run.tookText(),
                      loss(run),
                      run.badge().text(),
                      name(run.folder())),
              () -> table.row(objective.fault(), limit, "", "", "not tested", ""));
    }
    table.end();
    page.close();
  }

  private List<String> notTested() {
    List<String> lines = new ArrayList<>();
    for (RecoveryObjective objective : RecoveryObjective.values()) {
      Optional<SavedRun> run = proof(objective);
      if (run.isEmpty() || run.get().run().simulated()) {
        lines.add(objective.fault() + (run.isEmpty() ? ": no signed run" : ": only simulated"));
      }
    }
    lines.add("The recovery of production systems: faults are injected only into test clusters.");
    lines.add("Data outside the Kubernetes datastore, for example in persistent volumes.");
    lines.add("The time that people need to notice a fault and to decide on the recovery.");
    lines.add("Whether runs were deleted before this document was written.");
    return lines;
  }

  private Stream<String> open() {
    Map<String, CheckedRun> newest = new TreeMap<>();
    runs.stream()
        .filter(each -> each.saved().run().expected().pass())
        .forEach(
            each ->
                newest.putIfAbsent(
                    each.saved().run().scenario() + " on " + each.saved().run().backend(), each));
    return newest.entrySet().stream()
        .filter(each -> !each.getValue().problems().isEmpty())
        .map(each -> "Repeat %s: its newest run is a deviation.".formatted(each.getKey()));
  }

  private void allRuns(Markup page) {
    page.open("section").leaf("h2", "Signed runs");
    Table table = new Table(page, "Day", "Cluster", "Took", "Lost writes", "Verdict", "Run");
    trusted()
        .forEach(
            each ->
                table.row(
                    LocalDate.ofInstant(each.run().startedAt(), ZoneOffset.UTC).toString(),
                    "%s, %d nodes, %s"
                        .formatted(
                            each.run().backend(),
                            each.run().topology().nodes().size(),
                            Gate.versions(each.run())),
                    each.tookText(),
                    loss(each),
                    each.badge().text(),
                    name(each.folder())));
    table.end();
    page.close();
  }

  private static void requirements(Markup page) {
    page.open("section").leaf("h2", "Requirements that this evidence may serve");
    page.leaf(
        "p",
        "This table is an orientation and no legal advice. DORA is Regulation (EU) 2022/2554.");
    Table table = new Table(page, "Requirement", "Subject", "Sections");
    table.row(
        "DORA article 11",
        "Recovery plans are tested at least yearly, and after substantive changes.",
        "Signed runs; Follow-ups");
    table.row(
        "DORA article 12",
        "Backup and restoration are tested. Objectives for recovery time and data loss are set.",
        "Recovery objectives");
    table.row(
        "DORA article 25",
        "The testing programme has appropriate tests, for example scenario-based ones.",
        "Signed runs; Not tested");
    table.row(
        "SOC 2 A1.3",
        "The procedures of the recovery plan are tested.",
        "Recovery objectives; Deviations");
    table.end();
    page.close();
  }

  private static String loss(SavedRun run) {
    RunFigures figures = run.figures();
    return figures.lostWrites() == null
        ? "not measured"
        : figures.lostWrites() + " of " + figures.acknowledgedWrites();
  }

  private static String name(Path folder) {
    return folder.getParent().getFileName() + "/" + folder.getFileName();
  }

  private String summary() {
    List<SavedRun> met =
        Stream.of(RecoveryObjective.values())
            .flatMap(objective -> proof(objective).stream())
            .filter(run -> run.verdict() != null && run.verdict().outcome() == Outcome.PASS)
            .toList();
    return "%d of %d recovery objectives are met, %d of them on real clusters. Deviations: %d."
        .formatted(
            met.size(),
            RecoveryObjective.values().length,
            met.stream().filter(run -> !run.run().simulated()).count(),
            deviations().size());
  }
}
