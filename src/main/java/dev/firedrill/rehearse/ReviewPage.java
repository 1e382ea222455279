package dev.firedrill.rehearse;

import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.page.Page;
import dev.firedrill.report.page.Table;
import dev.firedrill.review.NetworkReview.Link;
import dev.firedrill.review.Review;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The result of a review as an HTML page without external resources. */
final class ReviewPage {
  private static final int CELL = 22;
  private static final int MARGIN = 300;
  private static final int MOST_PEERS = 80;

  private ReviewPage() {}

  static String of(ReviewResult result) {
    Markup page = new Markup().raw("<!doctype html>\n").open("html", "lang", "en");
    Page.head(
        page, result.answer() + (result.change() ? ": change" : ": audit"), result.sentence());
    page.open("body").open("main").line();
    RehearsalPage.header(page, result.answer(), result.sentence());
    RehearsalPage.findings(page, result.findings());
    picture(page, result.connections());
    for (Review.Sheet sheet : result.tables()) {
      page.open("section", "class", "wrapped").leaf("h2", sheet.title());
      Table table = new Table(page, sheet.headings().toArray(String[]::new));
      sheet.rows().forEach(row -> table.row(row.toArray(String[]::new)));
      table.end();
      page.close().line();
    }
    return page.list("Not reviewed", result.notReviewed()).close().close().close() + "\n";
  }

  /** In a large cluster, the peers with changes come first. */
  private static void picture(Markup page, List<Link> links) {
    List<String> peers =
        links.stream()
            .sorted(Comparator.comparing(link -> link.before().equals(link.after())))
            .flatMap(link -> Stream.of(link.from(), link.to()))
            .distinct()
            .limit(MOST_PEERS)
            .sorted()
            .toList();
    int size = peers.size() * CELL;
    int top = MARGIN * 3 / 4;
    page.open("section")
        .leaf("h2", "Connections")
        .leaf(
            "p",
            "From a row to a column. ● allowed, × cut, − some ports cut, + opened."
                + (peers.size() == MOST_PEERS ? " The tables have all workloads." : ""),
            "class",
            "quiet");
    page.open("div", "class", "scroll")
        .open(
            "svg",
            "width",
            MARGIN + size + top,
            "height",
            top + size + CELL,
            "font-size",
            12,
            "fill",
            "currentColor",
            "role",
            "img",
            "aria-label",
            "Connections");
    for (int at = 0; at < peers.size(); at++) {
      String name = peers.get(at).replaceFirst("^\\w+ (?=.*/)", "");
      page.leaf("text", name, "x", MARGIN - CELL, "y", top + (at + 1) * CELL, "text-anchor", "end");
      page.leaf(
          "text",
          name,
          "transform",
          "translate(%d %d) rotate(-45)".formatted(MARGIN + at * CELL, top));
      page.empty(
          "rect",
          "x",
          MARGIN - CELL / 2,
          "y",
          top + at * CELL + 7,
          "width",
          size,
          "height",
          CELL - 2,
          "fill",
          "var(--sheet)");
    }
    links.stream()
        .filter(link -> peers.contains(link.from()) && peers.contains(link.to()))
        .forEach(
            link -> {
              boolean cut = !link.after().containsAll(link.before());
              boolean same = link.after().equals(link.before());
              page.open(
                      "text",
                      "x",
                      MARGIN + peers.indexOf(link.to()) * CELL,
                      "y",
                      top + (peers.indexOf(link.from()) + 1) * CELL,
                      "text-anchor",
                      "middle",
                      "font-size",
                      16,
                      "fill",
                      cut ? "var(--bad)" : same ? "var(--good)" : "var(--neutral)")
                  .text(same ? "●" : !cut ? "+" : link.after().isEmpty() ? "×" : "−")
                  .leaf(
                      "title", "%s to %s: ports %s".formatted(link.from(), link.to(), link.after()))
                  .close();
            });
    page.close().close().close().line();
  }
}
