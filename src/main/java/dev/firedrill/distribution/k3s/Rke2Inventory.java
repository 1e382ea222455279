package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Crictl;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.util.Map;

/**
 * The versions on an RKE2 machine. A static pod can be older than the service, so each one is
 * asked.
 */
final class Rke2Inventory extends K3sInventory {

  private static final Duration LIMIT = Duration.ofSeconds(20);

  Rke2Inventory() {
    super(Flavor.RKE2, true);
  }

  /** containerd ends with the service. The versions of static pods are then unknown. */
  @Override
  public Map<Component, String> runningVersions(NodeShell node, NodeRole role) {
    Map<Component, String> versions = super.runningVersions(node, role);
    versions.replaceAll(
        (component, version) ->
            component.value().startsWith("kube-") && !version.isEmpty()
                ? inContainer(node, component.value())
                : version);
    return versions;
  }

  private static String inContainer(NodeShell node, String name) {
    return Crictl.containerId(node, name)
        .map(id -> K3sProgram.version(node.run(Crictl.exec(id, LIMIT, name, "--version"))))
        .orElse("");
  }

  @Override
  public Map<Component, Component> inside() {
    return Map.of();
  }

  @Override
  public boolean startsKubeProxy() {
    return true;
  }
}
