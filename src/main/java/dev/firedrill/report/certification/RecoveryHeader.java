package dev.firedrill.report.certification;

import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.page.Page;
import dev.firedrill.report.page.VerdictBadge;
import dev.firedrill.report.page.VerdictSection;
import dev.firedrill.verdict.Outcome;

/**
 * The top of a certification page.
 *
 * @param outcome the outcome of the whole certification
 * @param sentence the result in one sentence
 * @param details the backend, the seed and the start
 * @param simulated true if no real cluster was used
 */
public record RecoveryHeader(Outcome outcome, String sentence, String details, boolean simulated) {

  /** Writes the header; the elements html, body and main stay open. */
  public void write(Markup page) {
    VerdictBadge badge = VerdictBadge.of(outcome);
    page.raw("<!doctype html>\n").open("html", "lang", "en");
    Page.head(
        page,
        badge.text() + (simulated ? ": simulated recoveries" : ": certified recoveries"),
        badge.text() + ": " + sentence);
    page.open("body").open("main").line();
    page.open("header", "class", "verdict " + badge.style());
    page.open("div", "class", "headline");
    badge.write(page);
    page.leaf("h1", sentence).close();
    page.leaf("p", details, "class", "quiet");
    if (simulated) {
      VerdictSection.simulated(page);
    }
    page.close().line();
  }
}
