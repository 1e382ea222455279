package dev.firedrill.operations.node;

import dev.firedrill.history.StepAdvice;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Cordons a node and evicts its pods, respecting PodDisruptionBudgets. Pods of DaemonSets and
 * static pods stay. Refuses before any change if pods or data would be lost, unless the options
 * permit it. If the drain does not finish by its deadline, it reports the remaining pods and their
 * reasons, and removes its own cordon. See "Safely Drain a Node" and "API-initiated Eviction" in
 * the Kubernetes documentation.
 *
 * <p>It starts after a controller manager has become the leader and every kube-proxy receives
 * endpoint changes, because both remove terminating pods from their Services.
 *
 * @param name the node
 * @param deadline the maximum duration
 * @param disableEviction deletes the pods and ignores their budgets; only for runs that rehearse
 *     this mistake
 * @param options the losses that the drain may cause
 */
public record Drain(NodeName name, Duration deadline, boolean disableEviction, DrainOptions options)
    implements Operation {

  /** A shorter wait for a disruption budget is normal: the replacement of a pod must start. */
  private static final Duration NOTICEABLE = Duration.ofSeconds(30);

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    List<String> changes = new ArrayList<>();
    changes.add("no new pods are scheduled on node " + name);
    changes.add(
        disableEviction
            ? "its pods are deleted; their disruption budgets are ignored"
            : "its pods are evicted as their disruption budgets permit, within "
                + deadline.toSeconds()
                + " s");
    if (options.force()) {
      changes.add("its pods without a controller are deleted; nothing creates them again");
    }
    if (options.deleteEmptyDirData()) {
      changes.add("the data in emptyDir volumes of its pods is deleted");
    }
    return changes;
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();
    if (context.cluster().topology().datastore().isShared()) {
      context.await(ControllerManagerLeading.condition(client), ControllerManagerLeading.LIMIT);
    } else {
      ControllerManagerWorking.await(context);
    }
    KubeProxySync.await(context);
    List<Pod> pods = PodRemoval.podsToMove(client, name);
    String lost = losses(DrainOptions.NONE, pods);
    requireNoLoss(pods);
    boolean cordonedHere = cordon(client);
    PodRemoval removal = new PodRemoval(context, client, name, disableEviction);
    String left = left(context, removal);
    if (removal.isDone()) {
      String waited = removal.waitedFor(NOTICEABLE);
      return StepAdvice.append(
          "node %s is drained, %d %s evicted or deleted%s"
              .formatted(
                  name,
                  removal.removed(),
                  removal.removed() == 1 ? "pod" : "pods",
                  waited.isEmpty() ? "" : "; waited " + waited),
          advice(removal, lost));
    }
    if (cordonedHere) {
      new Uncordon(name).run(context);
    }
    throw new OperationFailed(
        "draining node " + name,
        "no pods left on it within " + deadline.toSeconds() + " s",
        left,
        (removal.isBlocked()
                ? "let only one PodDisruptionBudget select each of these pods"
                : "add capacity for these pods, or let their disruption budgets permit one more"
                    + " unavailable pod")
            + ", then drain again"
            + (cordonedHere ? "; the node is uncordoned again" : ""));
  }

  private static List<String> advice(PodRemoval removal, String lost) {
    List<String> advice = new ArrayList<>();
    if (!removal.returned().isEmpty()) {
      advice.add("these pods ignore the cordon and run on the node again: " + removal.returned());
    }
    if (!lost.isEmpty()) {
      advice.add("this drain deleted " + lost);
    }
    if (removal.interruptedDns()) {
      advice.add("this drain evicted the last ready DNS pod; run DNS pods on at least two nodes");
    }
    return advice;
  }

  /** As {@code kubectl drain}, which names these options in its refusals. */
  private void requireNoLoss(List<Pod> pods) {
    String losses = losses(options, pods);
    if (!losses.isEmpty()) {
      throw new OperationFailed(
          "draining node " + name,
          "only pods that it can delete without a loss",
          losses,
          DrainOptions.HOW_TO_PERMIT + "; no pod was evicted");
    }
  }

  /** What a drain deletes for good, unless the options permit it. */
  private static String losses(DrainOptions permitted, List<Pod> pods) {
    List<String> unmanaged = permitted.unmanaged(pods);
    List<String> emptyDirs = permitted.withEmptyDir(pods);
    List<String> losses = new ArrayList<>();
    if (!unmanaged.isEmpty()) {
      losses.add("pods that no controller creates again: " + String.join(", ", unmanaged));
    }
    if (!emptyDirs.isEmpty()) {
      losses.add("pods with data in emptyDir volumes: " + String.join(", ", emptyDirs));
    }
    return String.join("; ", losses);
  }

  private boolean cordon(KubernetesClient client) {
    Node node =
        NodeObjects.find(client, name)
            .orElseThrow(
                () ->
                    new OperationFailed(
                        "draining node " + name,
                        "a node of that name",
                        "none in the API",
                        "check the name with kubectl get nodes"));
    if (NodeObjects.isCordoned(node)) {
      return false;
    }
    NodeObjects.cordon(client, name, true);
    return true;
  }

  /** The pods that stay and their reasons. */
  private String left(OperationContext context, PodRemoval removal) {
    try {
      return context.await(
          new Condition<>(
              "drained",
              "node " + name,
              () -> {
                removal.attempt();
                return removal.isDone() || removal.isBlocked()
                    ? new Poll.Done<>(removal.remaining())
                    : new Poll.Pending<>(removal.remaining());
              }),
          deadline);
    } catch (WaitTimeout late) {
      return late.lastState();
    }
  }
}
