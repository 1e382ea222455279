package dev.firedrill.operations.cluster;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import java.util.List;
import java.util.Optional;

/**
 * Joins a machine to the cluster as a control plane node with an etcd member.
 *
 * @param name the machine
 * @param expired the part of the ticket that has expired, to rehearse this mistake; or empty
 */
public record JoinControlPlane(NodeName name, String expired) implements Operation {
  /** Joins with a valid ticket. */
  public JoinControlPlane(NodeName name) {
    this(name, "");
  }

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "node " + name + " joins the cluster as a control plane node with an etcd member");
  }

  @Override
  public String run(OperationContext context) {
    return NodeJoin.join(context, name, NodeRole.CONTROL_PLANE, expired);
  }
}
