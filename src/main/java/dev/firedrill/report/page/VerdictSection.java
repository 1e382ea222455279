package dev.firedrill.report.page;

import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.timeline.KeyFigure;
import dev.firedrill.report.timeline.ObservedRun;
import dev.firedrill.report.timeline.ReadableUnits;
import dev.firedrill.report.timeline.RunFigures;
import dev.firedrill.report.timeline.RunSentence;
import dev.firedrill.verdict.Verdict;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The top of the page: the verdict in one sentence, the scenario, and the key figures. */
public final class VerdictSection {

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm:ss 'UTC'", Locale.ENGLISH)
          .withZone(ZoneOffset.UTC);

  private final ObservedRun run;
  private final Verdict verdict;

  VerdictSection(ObservedRun run, Verdict verdict) {
    this.run = run;
    this.verdict = verdict;
  }

  void write(Markup page) {
    RunDescription description = run.description();
    VerdictBadge badge = VerdictBadge.of(description.expected(), verdict);
    page.open("header", "class", "verdict " + badge.style());
    page.open("div", "class", "headline");
    badge.write(page);
    RunFigures figures = RunFigures.of(description, run.history());
    page.leaf("h1", new RunSentence(description, verdict, figures).withoutVerdict()).close();
    worstFinding(page);
    if (!description.description().isEmpty()) {
      page.leaf("p", description.description(), "class", "meaning");
    }
    facts(page, description);
    if (description.simulated()) {
      simulated(page);
    }
    page.close().line();
    figures(page);
  }

  /** Writes the earliest of the worst findings, because later ones are often its effects. */
  private void worstFinding(Markup page) {
    verdict.problems().stream()
        .findFirst()
        .ifPresent(
            finding ->
                page.open("p", "class", "cause")
                    .leaf("a", finding.checker(), "href", "#findings")
                    .text(": " + finding.summary())
                    .close());
  }

  private void facts(Markup page, RunDescription description) {
    boolean simulated = description.simulated();
    page.open("dl", "class", "facts");
    fact(page, "Scenario", description.scenario());
    fact(
        page,
        "Cluster",
        run.history()
            .first(ManagedClusterSeen.class)
            .map(
                seen ->
                    "%s: managed control plane, %d nodes"
                        .formatted(description.topology().name(), seen.nodes()))
            .orElseGet(() -> cluster(description.topology())));
    fact(page, "Kubernetes", versions(description));
    fact(page, "Backend", "%s, seed %s".formatted(description.backend(), description.seed()));
    fact(page, "Started", started(description.startedAt(), simulated));
    fact(
        page,
        "Duration",
        ReadableUnits.length(run.course().whole().length())
            + (simulated ? " of simulated time" : ""));
    if (!description.expected().pass()) {
      fact(page, "Expected verdict", "FAIL, because of: " + description.expected().reason());
    }
    page.close().line();
  }

  static void fact(Markup page, String name, String value) {
    page.open("div").leaf("dt", name).leaf("dd", value).close();
  }

  private static String cluster(Topology topology) {
    int etcd = topology.externalEtcd().size();
    Datastore datastore = topology.datastore();
    return "%s: %s, %s%s%s"
        .formatted(
            topology.name(),
            count(topology.controlPlanes().size(), "control plane node"),
            count(topology.workers().size(), "worker node"),
            etcd == 0 ? "" : ", " + count(etcd, "etcd machine"),
            datastore == Datastore.ETCD ? "" : ", " + datastore);
  }

  private static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  private static String versions(RunDescription description) {
    Version from = description.version();
    Version to = description.expectations().version();
    return from == null || from.equals(to) ? to.toString() : from + " → " + to;
  }

  /** Writes that the times and figures of the page are not those of a real cluster. */
  public static void simulated(Markup page) {
    page.leaf(
        "p",
        "Simulated. No real cluster was used. All durations and figures are simulated.",
        "class",
        "simulated");
  }

  private void figures(Markup page) {
    page.open("dl", "class", "figures");
    for (KeyFigure figure : KeyFigure.of(run)) {
      page.open("div")
          .leaf("dt", figure.name())
          .leaf("dd", figure.measured(), "class", "measured")
          .leaf("dd", figure.limit(), "class", "quiet")
          .close();
    }
    page.close().line();
  }

  public static String moment(Instant at) {
    return MOMENT.format(at);
  }

  /** The start of a run. The clock of a simulated cluster has other times, so this one is named. */
  public static String started(Instant at, boolean simulated) {
    return moment(at) + (simulated ? " (real time)" : "");
  }
}
