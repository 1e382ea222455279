package dev.firedrill.operations.cluster;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.etcd.VerifyEtcd;
import dev.firedrill.ports.KubernetesAccess;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import java.time.Duration;
import java.util.List;

/**
 * Starts the control plane: first the etcd members, then the other components after the members
 * agree. Waits until every started API server answers.
 *
 * @param chosen the control plane nodes; empty for all. Some are enough after a restore as a new
 *     cluster, which the other nodes join later.
 */
public record StartControlPlane(List<NodeName> chosen) implements Operation {

  /** Copies the list. */
  public StartControlPlane {
    chosen = List.copyOf(chosen);
  }

  private static final Duration ETCD_LIMIT = Duration.ofMinutes(3);
  private static final Duration API_LIMIT = Duration.ofMinutes(5);

  @Override
  public List<String> changes() {
    return List.of(
        "etcd starts on %s, then API servers, controller managers and schedulers"
            .formatted(chosen.isEmpty() ? "all control plane nodes" : chosen));
  }

  @Override
  public String run(OperationContext context) {
    Topology topology = context.cluster().topology();
    List<NodeName> nodes = among(topology.controlPlanes());
    List<NodeName> members = among(topology.etcdNodes());
    members.forEach(node -> context.distribution().controlPlane().startEtcd(context.shell(node)));
    context.await(
        chosen.isEmpty() ? VerifyEtcd.healthy(context) : answering(context, members), ETCD_LIMIT);
    nodes.forEach(node -> context.distribution().controlPlane().start(context.shell(node)));
    for (NodeName node : nodes) {
      try {
        context.await(serving(context.cluster().kubernetes(), node), API_LIMIT);
      } catch (WaitTimeout waited) {
        refuseAlarms(context, waited);
        throw waited;
      }
    }
    return "etcd is healthy and every API server answers on " + nodes;
  }

  /** The chosen ones of these machines; all of them if none is chosen. */
  private List<NodeName> among(List<NodeName> all) {
    List<NodeName> found = all.stream().filter(chosen::contains).toList();
    return found.isEmpty() ? all : found;
  }

  private static Condition<Boolean> answering(OperationContext context, List<NodeName> members) {
    return new Condition<>(
        "answering",
        "the etcd members on " + members,
        () -> {
          List<NodeName> silent =
              members.stream().filter(node -> !context.cluster().etcd().healthy(node)).toList();
          return Poll.when(silent.isEmpty(), () -> "no answer from " + silent);
        });
  }

  /** A restored snapshot can contain an alarm, with which etcd refuses every write. */
  private static void refuseAlarms(OperationContext context, WaitTimeout waited) {
    List<String> alarms = context.cluster().etcd().alarms();
    if (!alarms.isEmpty()) {
      throw new OperationFailed(
          "starting the control plane",
          "an etcd without alarms",
          "%s; %s".formatted(alarms, waited.getMessage()),
          "free space in etcd and run disarm-etcd-alarms, or restore a snapshot from before the"
              + " alarm");
    }
  }

  /** Uses an authorised read, which fails until the API server has loaded its RBAC rules. */
  public static Condition<Boolean> serving(KubernetesAccess kubernetes, NodeName node) {
    return new Condition<>(
        "serving",
        "the API server on node " + node,
        () ->
            Poll.when(
                NodeObjects.find(kubernetes.clientOf(node), node).isPresent(),
                () -> "it does not return the node"),
        "read the logs of the API server and of etcd on node %s with crictl logs, correct the cause,"
                .formatted(node)
            + " then run the step again");
  }
}
