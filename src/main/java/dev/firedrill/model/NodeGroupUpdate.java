package dev.firedrill.model;

import java.time.Duration;

/**
 * How EKS replaces the nodes of a managed node group. See "Understand each phase of node updates"
 * in the EKS User Guide.
 *
 * @param maxUnavailable the number of nodes that EKS drains at the same time
 * @param minimal true if EKS ends old nodes before it starts new ones
 */
public record NodeGroupUpdate(int maxUnavailable, boolean minimal) {
  /** The label of a node with the name of its managed node group. */
  public static final String GROUP_LABEL = "eks.amazonaws.com/nodegroup";

  /** The label that has the value {@code fargate} on a Fargate node. */
  public static final String COMPUTE_LABEL = "eks.amazonaws.com/compute-type";

  /** After this time, a drain ends in PodEvictionFailure, or a forced update deletes the pods. */
  public static final Duration EVICTION_LIMIT = Duration.ofMinutes(15);

  /** The largest number of additional nodes, for a group in this number of zones. */
  public int surge(int zones) {
    return minimal ? 0 : Math.max(2 * zones, maxUnavailable);
  }
}
