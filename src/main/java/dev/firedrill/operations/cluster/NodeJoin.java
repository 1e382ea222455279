package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Bootstrap;
import dev.firedrill.distribution.JoinTicket;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.core.WorkingControlPlane;
import dev.firedrill.operations.etcd.EtcdMembers;
import dev.firedrill.ports.KubernetesAccess;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Joins control plane nodes and worker nodes. */
final class NodeJoin {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  private NodeJoin() {}

  /** Joins the machine with a new ticket. It first reverts an incomplete join. */
  static String join(OperationContext context, NodeName name, NodeRole role, String expired) {
    requireRole(context.cluster().topology().machine(name), role);
    Bootstrap bootstrap = context.distribution().bootstrap();
    NodeShell shell = context.shell(name);
    if (bootstrap.hasJoined(shell)) {
      return "node " + name + " has already joined";
    }
    Topology topology = context.cluster().topology();
    Machine machine = topology.machine(name);
    if (bootstrap.reset(shell)) {
      // The API shows the stopped node as Ready for 40 s, and kubeadm refuses the join meanwhile.
      NodeObjects.delete(context.cluster().kubernetes().client(), name);
    }
    Optional<String> conflict =
        bootstrap.nameConflict(shell, context.cluster().kubernetes().client());
    if (conflict.isPresent()) {
      throw new OperationFailed(
          "joining node " + name,
          "a node name that no other machine owns",
          conflict.get(),
          "run remove-node for this node, then join again; nothing was changed");
    }
    JoinTicket ticket =
        bootstrap.issueTicket(context.shell(WorkingControlPlane.of(context)), machine.role());
    if (!expired.isEmpty()) {
      bootstrap.expire(context.cluster().kubernetes().client(), ticket, expired.equals("token"));
    }
    copyFiles(context, machine);
    try {
      bootstrap.join(shell, machine, topology, ticket);
    } catch (CommandFailed refused) {
      List<NodeName> dead = deadMembers(context, machine);
      if (dead.isEmpty()) {
        throw refused;
      }
      throw new OperationFailed(
          "joining control plane node " + name,
          "an answer from every etcd member",
          "no answer from the members on %s: %s".formatted(dead, refused.getMessage()),
          "run remove-etcd-member for each lost member, then join again");
    }
    context.await(registered(context.cluster().kubernetes(), name), LIMIT);
    return "node " + name + " has joined";
  }

  private static void requireRole(Machine machine, NodeRole role) {
    if (machine.role() != role) {
      boolean worker = role == NodeRole.WORKER;
      throw new OperationFailed(
          "joining node %s as a %s node"
              .formatted(machine.name(), worker ? "worker" : "control plane"),
          "a machine with this role in the cluster file",
          worker ? "a control plane machine" : "a worker machine",
          "use %s; nothing was changed".formatted(worker ? "join-control-plane" : "join-worker"));
    }
  }

  /** A new member can only join if all others answer. */
  private static List<NodeName> deadMembers(OperationContext context, Machine joining) {
    if (joining.role() != NodeRole.CONTROL_PLANE) {
      return List.of();
    }
    EtcdMembers members = new EtcdMembers(context);
    return members.unhealthy(members.all());
  }

  /**
   * Copies the encryption configuration, the audit policy and other files without which the new API
   * server would not start.
   */
  private static void copyFiles(OperationContext context, Machine machine) {
    if (machine.role() == NodeRole.CONTROL_PLANE) {
      NodeShell first = context.shell(WorkingControlPlane.of(context));
      Set<String> files = new TreeSet<>(context.distribution().bootstrap().namedFiles(first));
      context.distribution().encryption().named(first).ifPresent(files::add);
      for (String file : files) {
        RequiredCommand.readIfPresent(first, file)
            .ifPresent(
                content ->
                    RequiredCommand.writePrivate(context.shell(machine.name()), file, content));
      }
    }
  }

  /** The Node object exists. */
  static Condition<Boolean> registered(KubernetesAccess kubernetes, NodeName name) {
    return new Condition<>(
        "registered",
        "node " + name,
        () ->
            Poll.when(
                NodeObjects.find(kubernetes.client(), name).isPresent(), () -> "no such node yet"),
        "read the journal of the kubelet on node %s, correct the cause, then run the step again"
            .formatted(name));
  }
}
