package dev.firedrill.rehearse;

import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.page.Page;
import dev.firedrill.report.page.Table;
import dev.firedrill.report.page.VerdictBadge;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.List;

/** The result of a rehearsal as an HTML page without external resources. */
final class RehearsalPage {

  private final RehearsalResult result;
  private final Markup page = new Markup();

  private RehearsalPage(RehearsalResult result) {
    this.result = result;
  }

  static String of(RehearsalResult result) {
    return new RehearsalPage(result).write();
  }

  private String write() {
    String sentence = RehearsalText.sentence(result);
    page.raw("<!doctype html>\n").open("html", "lang", "en");
    Page.head(page, result.answer() + ": upgrade to " + result.to(), sentence);
    page.open("body").open("main").line();
    header(page, result.answer(), sentence);
    figures();
    findings(page, result.findings());
    workloads();
    nodes();
    limits();
    return page.close().close().close().toString() + "\n";
  }

  static void header(Markup page, RehearsalResult.Answer answer, String sentence) {
    String style =
        switch (answer) {
          case YES -> "pass";
          case NO -> "fail";
          case INCONCLUSIVE -> "inconclusive";
        };
    page.open("header", "class", "verdict " + style).open("div", "class", "headline");
    new VerdictBadge(answer.name(), style).write(page);
    page.leaf("h1", capital(sentence)).close();
    page.leaf(
        "p",
        "Rehearsed with a copy of the cluster's objects on the real control plane programs of each"
            + " version. The cluster was only read.");
    page.close().line();
  }

  private void figures() {
    page.open("dl", "class", "figures");
    figure("nodes", String.valueOf(result.nodes().size()), "");
    figure("findings", String.valueOf(result.findings().size()), "");
    figure(
        "worker nodes at once", String.valueOf(result.atOnce().nodes()), result.atOnce().limit());
    figure("expected duration", result.expectedMinutes() + " min", "about, one node at a time");
    page.close().line();
  }

  private void figure(String title, String value, String detail) {
    page.open("div").leaf("dt", title).leaf("dd", value, "class", "measured");
    if (!detail.isEmpty()) {
      page.leaf("dd", detail);
    }
    page.close();
  }

  static void findings(Markup page, List<Finding> findings) {
    page.open("section", "id", "findings").leaf("h2", "Findings");
    if (findings.isEmpty()) {
      page.leaf("p", "Nothing has to change.");
    }
    for (Finding finding : findings) {
      page.open("div", "class", "finding").open("h3");
      new VerdictBadge(finding.severity().name(), style(finding.severity())).writeSmall(page);
      page.text(" " + finding.object()).close();
      page.leaf("p", capital(finding.problem()) + ".", "class", "cause");
      page.open("p").leaf("b", "Change: ").text(finding.cure() + ".").close();
      page.leaf("p", "Seen in: " + finding.seen(), "class", "quiet").close().line();
    }
    page.close().line();
  }

  private static String style(Severity severity) {
    return switch (severity) {
      case BLOCKER -> "fail";
      case WARNING -> "inconclusive";
      case NOTE -> "not-judged";
    };
  }

  private void workloads() {
    page.open("section", "id", "workloads").leaf("h2", "Workloads during the upgrade");
    Table table = new Table(page, "Workload", "Pods ready before", "Fewest", "Fewer for about");
    for (Workload each : result.workloads()) {
      table.row(
          each.name(),
          each.before() + " of " + each.desired(),
          String.valueOf(each.fewest()),
          each.belowSeconds() + " s");
    }
    table.end();
    page.close().line();
  }

  private void nodes() {
    page.open("section", "id", "nodes").leaf("h2", "Order of the nodes");
    Table table = new Table(page, "Node", "Role", "Drain", "Time for the drain, about");
    for (DrainedNode node : result.nodes()) {
      table.row(
          node.name(),
          node.controlPlane() ? "control plane" : "worker",
          node.drained() ? "works" : "blocked",
          node.drainSeconds() + " s");
    }
    table.end();
    page.close().line();
  }

  private void limits() {
    if (result.unread().isEmpty() && result.notRestored().isEmpty()) {
      return;
    }
    page.open("section", "id", "limits").leaf("h2", "Not rehearsed").open("ul");
    result.unread().forEach(each -> page.leaf("li", "not readable by this account: " + each));
    result
        .notRestored()
        .forEach(
            (object, reason) -> page.leaf("li", "refused by the copy: " + object + ": " + reason));
    page.close().close().line();
  }

  private static String capital(String sentence) {
    return sentence.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + sentence.substring(1);
  }
}
