package dev.firedrill.backend.simulated;

import dev.firedrill.backend.simulated.access.SimulatedClients;
import dev.firedrill.backend.simulated.k3s.ClusterReset;
import dev.firedrill.backend.simulated.k3s.Installation;
import dev.firedrill.backend.simulated.k3s.K3s;
import dev.firedrill.backend.simulated.k3s.Layout;
import dev.firedrill.backend.simulated.k3s.Rke2Tools;
import dev.firedrill.backend.simulated.k3s.Sqlite3;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Places;
import dev.firedrill.backend.simulated.machine.SimulatedReleases.Catalogue;
import dev.firedrill.backend.simulated.machine.Tool;
import dev.firedrill.backend.simulated.network.Network;
import dev.firedrill.backend.simulated.program.Programs;
import dev.firedrill.backend.simulated.shell.OpenSsl;
import dev.firedrill.backend.simulated.shell.SimulatedShell;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Creates machines for k3s or RKE2. */
record K3sSetup(Layout layout) implements MachineSetup {

  /** Faults of components that are part of the k3s process. */
  private static final List<String> INSIDE_K3S =
      List.of(
          "stop-kubelet",
          "expire-kubelet-certificate",
          "stop-kube-apiserver",
          "stop-etcd",
          "stop-kube-controller-manager",
          "stop-kube-scheduler",
          "lose-etcd-process");

  @Override
  public Places places() {
    return layout.places();
  }

  @Override
  public Catalogue releases() {
    return Installation.releases(layout);
  }

  @Override
  public Map<String, String> notSimulated() {
    Map<String, String> reasons = new TreeMap<>();
    INSIDE_K3S.stream()
        .filter(fault -> layout == Layout.K3S || fault.contains("kubelet"))
        .forEach(fault -> reasons.put(fault, "on " + layout + ", this is no separate component"));
    reasons.put(
        "skew-clock",
        "the simulation of " + layout + " does not check certificates when a server joins");
    return reasons;
  }

  @Override
  public Map<String, Tool> tools(Simulation simulation, Network network) {
    Map<String, Tool> tools = new TreeMap<>(layout == Layout.RKE2 ? Rke2Tools.all() : Map.of());
    tools.putAll(
        Map.of(
            layout.program(),
            new K3s(),
            "sqlite3",
            new Sqlite3(),
            SimulatedShell.OF_PROCESS,
            K3s::ofProcess,
            "crictl",
            K3s.askingContainerd(SimulatedShell.CRICTL),
            "openssl",
            new OpenSsl(network),
            "systemd-run",
            new ClusterReset(simulation, network)));
    return tools;
  }

  @Override
  public Maker maker(Simulation simulation, Network network, SimulatedClients clients) {
    Programs programs = Programs.of(simulation, network, clients);
    Installation installation = new Installation(layout, simulation, network, clients, programs);
    return (name, address, version) -> {
      Machine machine = new Machine(name, address, simulation, programs, layout.places());
      installation.install(machine, version);
      return machine;
    };
  }
}
