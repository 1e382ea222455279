package dev.firedrill.rehearse;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.firedrill.review.AccessChange;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.NetworkReview;
import dev.firedrill.review.Review;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The result of an audit, or of the rehearsal of a change.
 *
 * @param change true for a change
 * @param notReviewed what the copy lacks, with the reasons
 */
public record ReviewResult(
    boolean change,
    List<Finding> findings,
    List<Review.Sheet> tables,
    List<NetworkReview.Link> connections,
    List<String> notReviewed) {
  /** NO with a blocker, INCONCLUSIVE if evidence is missing. */
  @JsonProperty
  public RehearsalResult.Answer answer() {
    if (has(Severity.BLOCKER)) {
      return RehearsalResult.Answer.NO;
    }
    return notReviewed.isEmpty()
            && findings.stream().noneMatch(each -> each.seen().equals(AccessChange.UNKNOWN))
        ? RehearsalResult.Answer.YES
        : RehearsalResult.Answer.INCONCLUSIVE;
  }

  /** True if a finding has this severity or a higher one. */
  public boolean has(Severity severity) {
    return findings.stream().anyMatch(each -> each.severity().compareTo(severity) <= 0);
  }

  String sentence() {
    String warnings = has(Severity.WARNING) ? "; read the warnings" : "";
    return switch (answer()) {
      case NO ->
          change
              ? "this change breaks something"
              : "this cluster refuses something that its workloads need";
      case YES ->
          (change
                  ? "this change keeps what the workloads are known to need"
                  : "the workloads have what they are known to need")
              + warnings;
      case INCONCLUSIVE ->
          notReviewed.isEmpty()
              ? "workloads lose permissions, and it is unknown whether they use them"
              : "no blocker was found, but not everything was reviewed; see the end";
    };
  }

  /** The result for a terminal. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("%-8s %s".formatted(answer(), sentence())));
    RehearsalText.findings(findings, lines);
    for (Review.Sheet table : tables) {
      lines.addAll(List.of("", table.title()));
      for (List<String> row : table.rows()) {
        lines.add(
            "  "
                + row.get(0)
                + IntStream.range(1, row.size())
                    .filter(at -> !row.get(at).isEmpty())
                    .mapToObj(at -> table.headings().get(at) + ": " + row.get(at))
                    .collect(Collectors.joining("; ", System.lineSeparator() + "      ", "")));
      }
    }
    if (!notReviewed.isEmpty()) {
      lines.addAll(List.of("", "Not reviewed"));
      notReviewed.forEach(each -> lines.add("  " + each));
    }
    return lines;
  }
}
