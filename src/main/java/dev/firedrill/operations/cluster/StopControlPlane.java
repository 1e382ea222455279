package dev.firedrill.operations.cluster;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import java.time.Duration;
import java.util.List;

/**
 * Stops the control plane components on all nodes, including etcd, and waits until none runs. This
 * is necessary before a restore. The step fails if a machine is unreachable, because its components
 * could continue to run.
 */
public record StopControlPlane() implements Operation {

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

  @Override
  public List<String> changes() {
    return List.of(
        "API servers, controller managers, schedulers and etcd members stop on all nodes; pods on worker nodes continue to run");
  }

  @Override
  public String run(OperationContext context) {
    List<NodeName> nodes = context.cluster().topology().controlPlaneMachines();
    requireAnswers(context, nodes);
    // Park all nodes first, so that their kubelets stop the components in parallel.
    nodes.forEach(node -> context.distribution().controlPlane().park(context.shell(node)));
    nodes.forEach(node -> context.distribution().controlPlane().end(context.shell(node)));
    for (NodeName node : nodes) {
      context.await(stopped(context, context.shell(node)), LIMIT);
    }
    return "no control plane component runs on " + nodes;
  }

  private static void requireAnswers(OperationContext context, List<NodeName> nodes) {
    List<NodeName> unreachable =
        nodes.stream().filter(node -> isUnreachable(context, node)).toList();
    if (!unreachable.isEmpty()) {
      throw new OperationFailed(
          "stopping the control plane",
          "an answer from every control plane machine",
          "no answer from " + unreachable,
          "repair or replace the machine first; nothing was stopped");
    }
  }

  private static boolean isUnreachable(OperationContext context, NodeName node) {
    try {
      context.shell(node).run(Command.of("true").within(ANSWER_LIMIT));
      return false;
    } catch (NodeUnreachable | CommandTimedOut noAnswer) {
      return true;
    }
  }

  private static Condition<Boolean> stopped(OperationContext context, NodeShell shell) {
    return new Condition<>(
        "stopped",
        "the control plane on node " + shell.node(),
        () -> {
          List<String> left = context.distribution().controlPlane().left(shell);
          return Poll.when(left.isEmpty(), () -> "still running: " + left);
        });
  }
}
