package dev.firedrill.operations.upgrade;

import dev.firedrill.distribution.ReplacedFlag;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds what an upgrade reverts: flags that an operator wrote only into manifests, and add-ons that
 * the operator removed.
 */
final class ManifestPreflight {

  private final OperationContext context;
  private final Checks checks;

  ManifestPreflight(OperationContext context, Checks checks) {
    this.context = context;
    this.checks = checks;
  }

  void check() {
    KubernetesClient client = context.cluster().kubernetes().client();
    Map<ReplacedFlag, List<String>> nodes = new LinkedHashMap<>();
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      context
          .distribution()
          .upgrade()
          .replacedFlags(context.shell(node), client)
          .forEach(flag -> nodes.computeIfAbsent(flag, any -> new ArrayList<>()).add(node.value()));
      context
          .distribution()
          .upgrade()
          .replacedFields(context.shell(node), client)
          .forEach(field -> checks.conflict("settings", field.object() + " on " + node, field));
    }
    nodes.forEach(this::replaced);
    context
        .distribution()
        .upgrade()
        .keptSettings(
            context.cluster().topology().controlPlanes().stream().map(context::shell).toList(),
            client)
        .forEach(
            kept ->
                checks.advise(
                    "kept settings",
                    kept,
                    false,
                    "the settings of the installer",
                    "Firedrill keeps this change",
                    "an upgrade without Firedrill reverts it"));
    for (NodeName node : context.cluster().topology().controlPlaneMachines()) {
      context
          .distribution()
          .upgrade()
          .copiedManifests(context.shell(node))
          .forEach(
              file ->
                  checks.check(
                      "static pods",
                      "node " + node,
                      false,
                      "one manifest for each component",
                      "the copy %s, which keeps the old version running; move it to another folder"
                          .formatted(file)));
    }
    context.cluster().topology().nodes().forEach(node -> kubelet(node, client));
    context
        .distribution()
        .upgrade()
        .returningAddOns(client)
        .forEach(
            (addOn, prevention) ->
                checks.advise(
                    "removed add-ons",
                    addOn,
                    false,
                    "no " + addOn + " after the upgrade, because this cluster has none",
                    "the upgrade installs it again, which can interrupt Services",
                    prevention));
  }

  private void replaced(ReplacedFlag flag, List<String> nodes) {
    String object = "the manifests on " + String.join(", ", nodes);
    String observed = "the upgrade " + flag;
    if (flag.severe()) {
      checks.check(
          "flags",
          object,
          false,
          "the same flags after the upgrade; write them into " + flag.configuration(),
          observed);
    } else {
      checks.advise(
          "flags",
          object,
          false,
          "the same flags after the upgrade",
          observed,
          flag.before().isPresent()
              ? "to keep the flag, write it into " + flag.configuration() + " first"
              : "if you do not want the flag, remove it from " + flag.configuration() + " first");
    }
  }

  private void kubelet(NodeName node, KubernetesClient client) {
    List<String> lost =
        context.distribution().upgrade().replacedKubeletSettings(context.shell(node), client);
    if (!lost.isEmpty()) {
      checks.advise(
          "settings of one kubelet",
          "the kubelet on node " + node,
          false,
          "the same settings after the upgrade",
          "the upgrade reverts " + String.join(", ", lost),
          "to keep them, move them to a file in the --config-dir of this kubelet, or into the ConfigMap kubelet-config, first");
    }
  }
}
