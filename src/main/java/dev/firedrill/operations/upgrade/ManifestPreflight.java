package dev.firedrill.operations.upgrade;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Finds what an upgrade keeps or reverts: the changes of an operator in manifests, kubelets and
 * add-ons.
 */
final class ManifestPreflight {

  private final OperationContext context;
  private final Checks checks;

  ManifestPreflight(OperationContext context, Checks checks) {
    this.context = context;
    this.checks = checks;
  }

  void check(RevertedSettings reverted) {
    KubernetesClient client = context.cluster().kubernetes().client();
    reverted.check(context, checks);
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
  }

  private void kubelet(NodeName node, KubernetesClient client) {
    context
        .distribution()
        .upgrade()
        .kubeletSettings(context.shell(node), client)
        .forEach(found -> checks.conflict("settings of one kubelet", found.object(), found));
  }
}
