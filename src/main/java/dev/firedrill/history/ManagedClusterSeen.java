package dev.firedrill.history;

import dev.firedrill.model.Version;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a cluster whose control plane belongs to a cloud provider.
 *
 * @param parts empty if the state could not be read
 */
public record ManagedClusterSeen(Instant at, List<Part> parts) implements Observation {
  /** The version skew policy: a kubelet or kube-proxy may be this many minor versions older. */
  public static final int MOST_SKEW = 3;

  /** The kinds of parts, with the action that upgrades each. */
  public enum Kind {
    CONTROL_PLANE("control plane", "upgrade the control plane"),
    ADD_ON("add-on", "upgrade the add-ons"),
    NODE_GROUP("node group", "upgrade the node groups"),
    CUSTOM_NODE_GROUP("node group", "give it a launch template with a newer AMI"),
    NODE("node", "upgrade its node group"),
    SELF_MANAGED_NODE("self-managed node", "replace it with the tool that created it"),
    FARGATE_NODE("Fargate node", "restart its pod");

    private final String noun;
    private final String action;

    Kind(String noun, String action) {
      this.noun = noun;
      this.action = action;
    }

    /** What the operator does to upgrade such a part. */
    public String action() {
      return action;
    }

    /** True for a Node object of Kubernetes. An upgrade replaces it. */
    public boolean isNode() {
      return this == NODE || this == SELF_MANAGED_NODE || this == FARGATE_NODE;
    }
  }

  /**
   * A part of the cluster with a version of its own.
   *
   * @param status {@code ACTIVE} or {@code Ready} if it is healthy
   * @param compatible false for an add-on version that is not offered for the control plane
   */
  public record Part(Kind kind, String name, Version version, String status, boolean compatible) {
    /** True if the part works and no update of it is in progress. */
    public boolean healthy() {
      return status.equals("ACTIVE") || status.equals("Ready");
    }

    /** True if its version is a version of Kubernetes. */
    public boolean followsKubernetes() {
      return kind != Kind.ADD_ON || name.equals("kube-proxy");
    }

    /** Why the part is not in the right state after an upgrade to the target. */
    public Optional<String> problem(Version target) {
      if (followsKubernetes() && version.minorsAhead(target) != 0) {
        return Optional.of(
            "has %s, expected %d.%d; %s"
                .formatted(version, target.major(), target.minor(), kind.action));
      }
      if (!compatible) {
        return Optional.of(
            "%s is not compatible with the control plane; %s".formatted(version, kind.action));
      }
      return healthy() ? Optional.empty() : Optional.of("has the status " + status);
    }

    @Override
    public String toString() {
      return kind.noun + " " + name;
    }
  }

  /** The parts of one kind. */
  public List<Part> of(Kind kind) {
    return parts.stream().filter(part -> part.kind() == kind).toList();
  }

  /** The control plane. The state must not be empty. */
  public Part controlPlane() {
    return of(Kind.CONTROL_PLANE).get(0);
  }

  /** The same part in this state. */
  public Optional<Part> find(Part other) {
    return of(other.kind()).stream().filter(part -> part.name().equals(other.name())).findFirst();
  }

  /** The number of nodes. */
  public long nodes() {
    return parts.stream().filter(part -> part.kind().isNode()).count();
  }
}
