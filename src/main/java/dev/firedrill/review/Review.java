package dev.firedrill.review;

import java.util.ArrayList;
import java.util.List;

/** What reviews found: problems, and tables for a report. */
public record Review(List<Finding> findings, List<Sheet> tables) {
  /** Starts without results. */
  public Review() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  /** A table. */
  public record Sheet(String title, List<String> headings, List<List<String>> rows) {
    void row(String... cells) {
      rows.add(List.of(cells));
    }
  }

  Sheet table(String title, String... headings) {
    Sheet sheet = new Sheet(title, List.of(headings), new ArrayList<>());
    tables.add(sheet);
    return sheet;
  }

  void add(Finding.Severity severity, String object, String problem, String topic, String cure) {
    Finding finding = new Finding(severity, object, problem, topic, cure);
    if (!findings.contains(finding)) {
      findings.add(finding);
    }
  }

  /** One sentence for each finding of that severity. */
  public List<String> sentences(Finding.Severity severity) {
    return findings.stream()
        .filter(each -> each.severity() == severity)
        .map(each -> "%s: %s; %s".formatted(each.object(), each.problem(), each.cure()))
        .toList();
  }
}
