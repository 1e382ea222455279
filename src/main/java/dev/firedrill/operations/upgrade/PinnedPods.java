package dev.firedrill.operations.upgrade;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.PodEviction;
import dev.firedrill.operations.node.PodRemoval;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the pods that can run on no other node while theirs is drained. Compares only labels and
 * taints: {@code rehearse} also knows free capacity and the other rules of the scheduler.
 */
final class PinnedPods {

  private final KubernetesClient client;
  private final Checks checks;
  private final List<Node> nodes;
  private @Nullable Map<String, NodeSelector> volumes;

  PinnedPods(KubernetesClient client, Checks checks, List<Node> nodes) {
    this.client = client;
    this.checks = checks;
    this.nodes = nodes;
  }

  /** A rule that the node of a pod must meet. */
  private record Rule(String name, Predicate<Node> met) {}

  /** Gives advice about the pods of one node, and fails if their budget would block its drain. */
  void check(String node, List<Pod> pods) {
    List<Node> others =
        nodes.stream()
            .filter(other -> !other.getMetadata().getName().equals(node))
            .filter(other -> !NodeObjects.isCordoned(other))
            .toList();
    List<String> pinned = new ArrayList<>();
    List<Pod> pending = new ArrayList<>();
    for (Pod pod : pods) {
      if (DrainOptions.controller(pod).isEmpty()) {
        // Nothing creates it again.
        continue;
      }
      List<Rule> rules = rules(pod);
      List<Node> fitting =
          others.stream()
              .filter(other -> rules.stream().allMatch(rule -> rule.met.test(other)))
              .toList();
      if (fitting.stream().noneMatch(other -> NodeSelection.tolerates(pod, other))) {
        pending.add(pod);
      }
      if (fitting.isEmpty()) {
        List<String> names =
            rules.stream()
                .filter(rule -> !others.stream().allMatch(rule.met))
                .map(Rule::name)
                .toList();
        pinned.add("%s (%s)".formatted(PodRemoval.name(pod), String.join(", ", names)));
      }
    }
    if (!pinned.isEmpty() && !others.isEmpty()) {
      checks.advise(
          "other nodes for drained pods",
          "node " + node,
          false,
          "another node that the pods can run on",
          "no other node can run " + String.join(", ", pinned),
          "these pods are Pending while the node is drained");
    }
    budgets(node, pending);
  }

  /** A dry run answers for the first eviction. The next one waits for a replacement. */
  private void budgets(String node, List<Pod> pending) {
    Map<String, List<Pod>> ready =
        pending.stream()
            .filter(Readiness::isPodReady)
            .collect(groupingBy(pod -> pod.getMetadata().getNamespace(), TreeMap::new, toList()));
    ready.values().removeIf(pods -> pods.size() < 2);
    ready.forEach(
        (namespace, pods) ->
            new PodEviction(client)
                .budgets(namespace, pods)
                .forEach((budget, covered) -> budget(node, budget, covered)));
  }

  private void budget(String node, PodDisruptionBudget budget, List<String> covered) {
    int allowed =
        Optional.ofNullable(budget.getStatus())
            .map(PodDisruptionBudgetStatus::getDisruptionsAllowed)
            .orElse(0);
    if (allowed > 0 && covered.size() > allowed) {
      checks.check(
          "disruption budget",
          "%s/%s".formatted(budget.getMetadata().getNamespace(), budget.getMetadata().getName()),
          false,
          "another node for these pods, or a budget that permits %d evictions"
              .formatted(covered.size()),
          "a drain of node %s that cannot end: no other node can run %s, and the budget permits %d"
              .formatted(node, covered, allowed));
    }
  }

  private List<Rule> rules(Pod pod) {
    List<Rule> rules = new ArrayList<>();
    Map<String, String> labels = pod.getSpec().getNodeSelector();
    if (labels != null && !labels.isEmpty()) {
      rules.add(new Rule("nodeSelector " + labels, node -> NodeSelection.hasLabels(node, labels)));
    }
    Optional.ofNullable(pod.getSpec().getAffinity())
        .map(Affinity::getNodeAffinity)
        .map(affinity -> affinity.getRequiredDuringSchedulingIgnoredDuringExecution())
        .ifPresent(
            wanted ->
                rules.add(new Rule("nodeAffinity", node -> NodeSelection.matches(node, wanted))));
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getPersistentVolumeClaim() != null) {
        String claim = volume.getPersistentVolumeClaim().getClaimName();
        NodeSelector wanted = volumes().get(pod.getMetadata().getNamespace() + "/" + claim);
        if (wanted != null) {
          rules.add(
              new Rule(
                  "the volume of claim " + claim, node -> NodeSelection.matches(node, wanted)));
        }
      }
    }
    return rules;
  }

  /** The nodes that can reach the volume of a claim, if not all can. */
  private Map<String, NodeSelector> volumes() {
    if (volumes == null) {
      volumes = new HashMap<>();
      for (PersistentVolume volume : client.persistentVolumes().list().getItems()) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        VolumeNodeAffinity affinity = volume.getSpec().getNodeAffinity();
        if (claim != null && affinity != null && affinity.getRequired() != null) {
          volumes.put(claim.getNamespace() + "/" + claim.getName(), affinity.getRequired());
        }
      }
    }
    return volumes;
  }
}
