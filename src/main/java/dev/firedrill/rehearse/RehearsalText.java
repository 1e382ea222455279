package dev.firedrill.rehearse;

import dev.firedrill.review.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The result of a rehearsal as text for a terminal. */
public final class RehearsalText {

  private static final int MOST_OBJECTS = 10;
  private static final String ROW = "%-50s %7s %7s %12s";

  private RehearsalText() {}

  /** The answer first, then the findings, the workloads and what limits the answer. */
  public static List<String> lines(RehearsalResult result) {
    List<String> lines = new ArrayList<>();
    lines.add("%-8s %s".formatted(result.answer(), sentence(result)));
    findings(result.findings(), lines);
    List<Workload> interrupted = interrupted(result);
    if (!interrupted.isEmpty()) {
      lines.add("");
      lines.add(ROW.formatted("workload", "pods", "fewest", "fewer for"));
      interrupted.forEach(
          each ->
              lines.add(
                  ROW.formatted(
                      each.name(), each.before(), each.fewest(), each.belowSeconds() + " s")));
    }
    lines.add("");
    lines.add("worker nodes at once: " + atOnce(result.atOnce()));
    lines.add("expected duration: " + duration(result));
    limits(result, lines);
    return lines;
  }

  /** The answer as a sentence. */
  static String sentence(RehearsalResult result) {
    String upgrade = "from %s to %s as it is".formatted(result.from(), result.to());
    return switch (result.answer()) {
      case YES -> "this cluster can be upgraded " + upgrade;
      case NO -> "this cluster cannot be upgraded " + upgrade;
      case INCONCLUSIVE ->
          "nothing was found that prevents the upgrade of this cluster %s, but not everything was"
                  .formatted(upgrade)
              + " rehearsed; see the end";
    };
  }

  /** The workloads that had fewer ready pods than before. */
  static List<Workload> interrupted(RehearsalResult result) {
    return result.workloads().stream().filter(each -> each.fewest() < each.before()).toList();
  }

  static String atOnce(AtOnce atOnce) {
    return atOnce.limit().isEmpty()
        ? "%d, one zone after the other".formatted(atOnce.nodes())
        : "%d; %s".formatted(atOnce.nodes(), atOnce.limit());
  }

  static String duration(RehearsalResult result) {
    return "about %d min, one node at a time%s"
        .formatted(
            result.expectedMinutes(),
            result.answer() == RehearsalResult.Answer.NO ? ", after these changes" : "");
  }

  private static void limits(RehearsalResult result, List<String> lines) {
    if (!result.unread().isEmpty()) {
      lines.add("");
      lines.add("this account must not read, and therefore not rehearsed:");
      result.unread().forEach(each -> lines.add("  " + each));
    }
    Map<String, String> missing = result.notRestored();
    if (!missing.isEmpty()) {
      lines.add("");
      lines.add("objects that the copy refused, and therefore not rehearsed: " + missing.size());
      missing.entrySet().stream()
          .limit(MOST_OBJECTS)
          .forEach(each -> lines.add("  " + each.getKey() + ": " + each.getValue()));
      if (missing.size() > MOST_OBJECTS) {
        lines.add("  and %d more; the report lists all".formatted(missing.size() - MOST_OBJECTS));
      }
    }
  }

  static void findings(List<Finding> findings, List<String> lines) {
    for (Finding finding : findings) {
      lines.add("");
      lines.add("%-8s %s".formatted(finding.severity(), finding.object()));
      lines.add("         " + finding.problem());
      lines.add("         seen in: " + finding.seen());
      lines.add("         change: " + finding.cure());
    }
  }
}
