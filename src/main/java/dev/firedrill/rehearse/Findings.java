package dev.firedrill.rehearse;

import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The findings of a rehearsal. A problem that several nodes show is kept once, in its worst form.
 */
final class Findings {

  private final Map<String, Finding> found = new LinkedHashMap<>();
  private final Set<String> forced = new HashSet<>();

  /** Only that scheduler knows where it places its pods. */
  void scheduler(String name) {
    add(
        new Finding(
            Severity.NOTE,
            "Scheduler " + name,
            "does not run in the copy, where the scheduler of Kubernetes places its pods",
            "objects of the cluster",
            "check that it can place them while a node is away"));
  }

  void add(Finding finding) {
    found.merge(
        finding.key(),
        finding,
        (known, other) -> other.severity().compareTo(known.severity()) < 0 ? other : known);
  }

  /** The rehearsal deletes pods of this workload, so that no drain causes its interruption. */
  void forced(String workload) {
    forced.add(workload);
  }

  /** Reports a workload with several pods, none of which was ready for a moment. */
  void interrupted(Workload workload) {
    boolean known =
        forced.contains(workload.name())
            || found.values().stream().anyMatch(each -> each.object().equals(workload.name()));
    if (workload.before() > 1 && workload.fewest() == 0 && !known) {
      add(
          new Finding(
              Severity.WARNING,
              workload.name(),
              "none of its %d pods is ready for about %d s, because a drain evicts all of them at once"
                  .formatted(workload.before(), workload.belowSeconds()),
              "drain of the node with these pods",
              "add a PodDisruptionBudget with maxUnavailable: 1"));
    }
  }

  boolean hasBlocker() {
    return found.values().stream().anyMatch(each -> each.severity() == Severity.BLOCKER);
  }

  /** The findings, blockers first. */
  List<Finding> all() {
    return found.values().stream().sorted(Comparator.comparing(Finding::severity)).toList();
  }
}
