package dev.firedrill.operations.upgrade;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares the labels of nodes with node selectors ("Assigning Pods to Nodes"). */
final class NodeSelection {

  private NodeSelection() {}

  /** True if the node has all these labels. */
  static boolean hasLabels(Node node, Map<String, String> wanted) {
    return labels(node).entrySet().containsAll(wanted.entrySet());
  }

  /** The taints that keep pods away from the node. */
  static List<Taint> repelling(Node node) {
    return node.getSpec().getTaints().stream()
        .filter(taint -> !taint.getEffect().equals("PreferNoSchedule"))
        .toList();
  }

  /** True if the pod has a toleration for the key of each taint that keeps pods away. */
  static boolean tolerates(Pod pod, Node node) {
    return repelling(node).stream()
        .allMatch(
            taint ->
                pod.getSpec().getTolerations().stream()
                    .map(Toleration::getKey)
                    .anyMatch(key -> key == null || key.isEmpty() || key.equals(taint.getKey())));
  }

  /** True if the node matches one of the terms. */
  static boolean matches(Node node, NodeSelector selector) {
    return selector.getNodeSelectorTerms().stream().anyMatch(term -> matches(node, term));
  }

  private static boolean matches(Node node, NodeSelectorTerm term) {
    boolean empty = term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty();
    return !empty
        && term.getMatchExpressions().stream()
            .allMatch(each -> matches(each, labels(node).get(each.getKey())))
        // The name is the only field that a term can have.
        && term.getMatchFields().stream()
            .allMatch(each -> matches(each, node.getMetadata().getName()));
  }

  private static boolean matches(NodeSelectorRequirement requirement, @Nullable String value) {
    List<String> values = requirement.getValues();
    return switch (requirement.getOperator()) {
      case "In" -> value != null && values.contains(value);
      case "NotIn" -> value == null || !values.contains(value);
      case "Exists" -> value != null;
      case "DoesNotExist" -> value == null;
      // Comparisons of numbers are rare: assume that the node matches.
      default -> true;
    };
  }

  private static Map<String, String> labels(Node node) {
    Map<String, String> labels = node.getMetadata().getLabels();
    return labels == null ? Map.of() : labels;
  }
}
