package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.kubelet.Kubelet;
import dev.firedrill.backend.simulated.machine.ContainerSpec;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Program;
import dev.firedrill.backend.simulated.program.Flannel;
import java.util.ArrayList;
import java.util.List;

/** The node components of a k3s process: kubelet, service proxy and pod network. */
final class Node {

  private static final String PROXY = "kube-proxy";

  private final K3sInstallations installations;
  private final Machine machine;
  private final Layout layout;
  private final Kubelet kubelet;
  private final List<Program> running = new ArrayList<>();

  /** The node of that machine. The kubelet object keeps its pods during restarts. */
  Node(K3sInstallations installations, Machine machine, Kubelet kubelet) {
    this.installations = installations;
    this.machine = machine;
    this.layout = Layout.of(machine);
    this.kubelet = kubelet;
  }

  /** Does nothing if the node runs. */
  void start() {
    if (!running.isEmpty()) {
      return;
    }
    StaticPods pods = new StaticPods(machine);
    if (layout == Layout.RKE2) {
      pods.removeOutdated();
    }
    kubelet.start();
    running.add(
        new Flannel(installations.simulation(), installations.network(), installations.clients())
            .daemon(machine));
    if (layout == Layout.RKE2) {
      pods.add(List.of(PROXY));
      return;
    }
    running.add(
        installations.kubeProxy(
            machine,
            new ContainerSpec("", "", "", PROXY, PROXY, List.of(PROXY), machine.address())));
    machine.inside().add(PROXY);
  }

  void end() {
    if (!running.isEmpty()) {
      kubelet.stop();
      running.forEach(Program::kill);
      running.clear();
      machine.inside().remove(PROXY);
    }
  }
}
