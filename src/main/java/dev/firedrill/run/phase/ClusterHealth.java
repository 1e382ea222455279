package dev.firedrill.run.phase;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.cluster.SystemPods;
import dev.firedrill.ports.Cluster;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every node is Ready, every etcd member answers, and every Deployment in kube-system
 * has all its pods. A healthy node can be cordoned.
 */
final class ClusterHealth {

  private final Cluster cluster;

  ClusterHealth(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the condition that the cluster is healthy. */
  Condition<Boolean> alone() {
    return new Condition<>(
        "healthy: nodes Ready, etcd members healthy, system Deployments ready",
        "cluster " + cluster.topology().name(),
        this::check);
  }

  /** Returns the condition that every node is Ready and accepts pods. */
  Condition<Boolean> nodesTakePods() {
    return new Condition<>(
        "nodes Ready, without the taint not-ready",
        "cluster " + cluster.topology().name(),
        () -> {
          List<String> problems = new ArrayList<>();
          for (NodeName name : cluster.topology().nodes()) {
            Node node = node(name, problems);
            if (node != null && hasTaintOfNotReady(node)) {
              problems.add("node " + name + " is Ready, but still has the taint not-ready");
            }
          }
          return Poll.when(problems.isEmpty(), () -> String.join(", ", problems));
        });
  }

  /** Returns the condition that the cluster is healthy and the other condition is met. */
  Condition<Boolean> with(Condition<Boolean> other) {
    return both(alone(), other);
  }

  /** Returns the condition that both are met. */
  static Condition<Boolean> both(Condition<Boolean> one, Condition<Boolean> other) {
    return new Condition<>(
        one.expected() + "; " + other.object() + " " + other.expected(),
        one.object(),
        () -> {
          Poll<Boolean> poll = one.look().get();
          return poll instanceof Poll.Done<Boolean> ? named(other) : poll;
        });
  }

  private static Poll<Boolean> named(Condition<Boolean> other) {
    Poll<Boolean> poll = other.look().get();
    return poll instanceof Poll.Pending<Boolean> notYet
        ? new Poll.Pending<>(other.object() + ": " + notYet.seen())
        : poll;
  }

  private Poll<Boolean> check() {
    List<String> problems = new ArrayList<>();
    KubernetesClient client = cluster.kubernetes().client();
    for (NodeName name : cluster.topology().nodes()) {
      node(name, problems);
    }
    for (Deployment deployment :
        client.apps().deployments().inNamespace("kube-system").list().getItems()) {
      // In an existing cluster, the preflight advises on other add-ons.
      if (!isReady(deployment)
          && (cluster.isRehearsal()
              || SystemPods.isEssential(
                  deployment.getMetadata(), deployment.getSpec().getTemplate().getSpec()))) {
        problems.add("Deployment " + deployment.getMetadata().getName() + " is not ready");
      }
    }
    for (NodeName name : cluster.topology().etcdNodes()) {
      if (!cluster.etcd().healthy(name)) {
        problems.add("etcd on " + name + " does not answer");
      }
    }
    // A member on a control plane node shows that its machine works. Others need their own check.
    if (!cluster.topology().externalEtcd().isEmpty()) {
      cluster.topology().controlPlanes().stream()
          .filter(name -> !answers(name))
          .forEach(name -> problems.add("the API server on " + name + " does not answer"));
    }
    return Poll.when(problems.isEmpty(), () -> String.join(", ", problems));
  }

  private boolean answers(NodeName name) {
    try {
      return cluster.kubernetes().clientOf(name).nodes().withName(name.value()).get() != null;
    } catch (KubernetesClientException noAnswer) {
      return false;
    }
  }

  private @Nullable Node node(NodeName name, List<String> problems) {
    Node node = cluster.kubernetes().client().nodes().withName(name.value()).get();
    if (node == null) {
      problems.add("node " + name + " does not exist");
      return null;
    }
    if (!isReady(node)) {
      problems.add("node " + name + " is not Ready");
    }
    return node;
  }

  /** The taint stays a moment longer than the condition, and the scheduler uses the taint. */
  private static boolean hasTaintOfNotReady(Node node) {
    return node.getSpec().getTaints().stream()
        .anyMatch(taint -> taint.getKey().equals("node.kubernetes.io/not-ready"));
  }

  private static boolean isReady(Deployment deployment) {
    return Objects.equals(
        deployment.getStatus().getReadyReplicas(), deployment.getSpec().getReplicas());
  }

  private static boolean isReady(Node node) {
    return node.getStatus().getConditions().stream()
        .anyMatch(
            condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }
}
