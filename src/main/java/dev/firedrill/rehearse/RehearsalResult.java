package dev.firedrill.rehearse;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.firedrill.model.Version;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a rehearsal.
 *
 * @param from the version of the cluster
 * @param to the target version
 * @param nodes the nodes in the order of the upgrade
 * @param atOnce how many worker nodes can be drained at once
 * @param findings the problems, blockers first
 * @param workloads the ready pods of each workload
 * @param notRestored the objects that the copy lacks, with the reasons
 * @param unread what could not be read from the cluster
 * @param minors the number of minor versions on the way
 * @param eks true if the upgrade was that of Amazon EKS
 * @param rehearsalSeconds how long the rehearsal took
 */
public record RehearsalResult(
    Version from,
    Version to,
    List<DrainedNode> nodes,
    AtOnce atOnce,
    List<Finding> findings,
    List<Workload> workloads,
    Map<String, String> notRestored,
    List<String> unread,
    int minors,
    boolean eks,
    long rehearsalSeconds) {

  /** Measured on clusters in containers; docs/performance.md has the figures. */
  private static final int CONTROL_PLANE_SECONDS = 120;

  private static final int KUBELET_SECONDS = 25;

  /** Estimates for the control plane with its add-ons, and for a new machine. */
  private static final long EKS_SECONDS = 900;

  private static final long EKS_NODE_SECONDS = 180;

  /** The answer to the question whether the cluster can be upgraded as it is. */
  public enum Answer {
    YES,
    NO,
    /** Nothing is in the way, but not everything was rehearsed. */
    INCONCLUSIVE
  }

  /** Copies the lists. */
  public RehearsalResult {
    nodes = List.copyOf(nodes);
    findings = List.copyOf(findings);
    workloads = List.copyOf(workloads);
    notRestored = new TreeMap<>(notRestored);
    unread = List.copyOf(unread);
  }

  /** The answer. */
  @JsonProperty
  public Answer answer() {
    if (has(Severity.BLOCKER)) {
      return Answer.NO;
    }
    return notRestored.isEmpty() && unread.isEmpty() ? Answer.YES : Answer.INCONCLUSIVE;
  }

  /** True if there is a finding of this severity or a worse one. */
  public boolean has(Severity severity) {
    return findings.stream().anyMatch(finding -> finding.severity().compareTo(severity) <= 0);
  }

  /** About how long the upgrade takes with one node at a time, in minutes. */
  @JsonProperty
  public long expectedMinutes() {
    long seconds = eks ? minors * (EKS_SECONDS + EKS_NODE_SECONDS * nodes.size()) : 0;
    for (DrainedNode node : nodes) {
      seconds += node.drainSeconds() + KUBELET_SECONDS;
      seconds += node.controlPlane() ? (long) CONTROL_PLANE_SECONDS * minors : 0;
    }
    return Math.max(1, Math.round(seconds / 60.0));
  }
}
