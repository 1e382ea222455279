package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeName;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The difference between the file of one kubelet and the ConfigMap kubelet-config, from which
 * kubeadm writes the file again.
 *
 * @param kept the values that only the file has, as a JSON merge patch
 * @param added the settings that only the ConfigMap has
 */
record KubeletDifference(NodeName node, ObjectNode kept, ObjectNode added) {

  /** Values that kubeadm writes for a setting that is not set, or finds out on each node. */
  private static final List<String> OF_KUBEADM =
      List.of("", "0s", "/run/systemd/resolve/resolv.conf");

  static Optional<KubeletDifference> of(NodeShell node, KubernetesClient client) {
    return KubeadmSettings.sharedKubelet(client)
        .flatMap(
            shared ->
                KubeadmSettings.kubeletFile(node)
                    .map(
                        own ->
                            new KubeletDifference(
                                node.node(),
                                select(own, shared, (value, other) -> !value.equals(other)),
                                select(shared, own, (value, other) -> other.isMissingNode()))));
  }

  /** The values in {@code from} that pass the comparison with the value at the same path. */
  private static ObjectNode select(
      JsonNode from, JsonNode others, BiPredicate<JsonNode, JsonNode> comparison) {
    ObjectNode selected = JsonNodeFactory.instance.objectNode();
    for (Map.Entry<String, JsonNode> each : from.properties()) {
      JsonNode value = each.getValue();
      JsonNode other = others.path(each.getKey());
      if (value.isObject()) {
        ObjectNode inner = select(value, other, comparison);
        if (!inner.isEmpty()) {
          selected.set(each.getKey(), inner);
        }
      } else if (comparison.test(value, other)
          && !(other.isMissingNode() && value.isTextual() && OF_KUBEADM.contains(value.asText()))) {
        selected.set(each.getKey(), value);
      }
    }
    // kubeadm keeps this one in instance-config.yaml.
    return selected.without("containerRuntimeEndpoint");
  }

  List<UpgradeConflict> advice() {
    List<UpgradeConflict> found = new ArrayList<>();
    if (!kept.isEmpty()) {
      found.add(
          advice(
              "only this kubelet has " + text(kept),
              "Firedrill keeps this; an upgrade without Firedrill takes the values of the ConfigMap kubelet-config"));
    }
    if (!added.isEmpty()) {
      found.add(
          advice(
              "the upgrade adds " + text(added),
              "if you do not want this, remove it from the ConfigMap kubelet-config first"));
    }
    return found;
  }

  private UpgradeConflict advice(String observed, String next) {
    return new UpgradeConflict(
        "the kubelet on node " + node,
        "the settings of the ConfigMap kubelet-config",
        observed,
        Optional.of(next));
  }

  private static String text(ObjectNode settings) {
    return settings
        .propertyStream()
        .map(each -> each.getKey() + ": " + each.getValue())
        .collect(Collectors.joining(", "));
  }
}
