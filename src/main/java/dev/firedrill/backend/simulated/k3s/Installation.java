package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.access.SimulatedClients;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.kubelet.Kubelet;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.SimulatedReleases.Catalogue;
import dev.firedrill.backend.simulated.network.Network;
import dev.firedrill.backend.simulated.program.Programs;
import dev.firedrill.model.Component;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** k3s or RKE2 on machines after its installer has run: a program and two units, both disabled. */
public final class Installation {

  private static final List<String> IMAGES =
      List.of("rancher/mirrored-coredns-coredns:1.10.1", "rancher/mirrored-pause:3.6");
  private static final String WORKLOAD = "firedrill.dev/workload:1";
  private static final byte[] EXECUTABLE = new byte[0];

  private final K3sInstallations installations;

  private final Layout layout;

  /**
   * Installations on the machines of one simulation. Adds the programs of static pods to those of
   * containers.
   */
  public Installation(
      Layout layout,
      Simulation simulation,
      Network network,
      SimulatedClients clients,
      Programs programs) {
    this.layout = layout;
    this.installations = new K3sInstallations(simulation, network, clients);
    StaticPods.register(programs);
    programs.register(
        "kube-proxy", (machine, spec, ended) -> installations.kubeProxy(machine, spec));
  }

  /** The available releases. */
  public static Catalogue releases(Layout layout) {
    return new Catalogue(
        Releases.known().of(layout.toString()),
        version ->
            Releases.distribution(version).equals(layout.toString())
                && Releases.known().find(version).isPresent(),
        version -> images(layout, version),
        Map.of(layout.component(), programs(layout)));
  }

  /** One installation brings all these programs. */
  private static List<Component> programs(Layout layout) {
    return List.of(layout.component(), Component.KUBELET, Component.KUBECTL);
  }

  private static List<String> images(Layout layout, Version version) {
    return layout == Layout.RKE2
        ? Stream.concat(IMAGES.stream(), StaticPods.images(version).stream()).toList()
        : IMAGES;
  }

  /** The version of etcd in the installed program. */
  static String etcd(Machine machine) {
    return Optional.ofNullable(machine.programs().get(Layout.of(machine).component()))
        .map(installed -> Releases.known().images(installed).etcd())
        .orElse("");
  }

  /** Installs k3s as on a new machine with that release's node image. */
  public void install(Machine machine, Version version) {
    programs(layout).forEach(program -> machine.programs().put(program, version));
    machine.containers().images().addAll(images(layout, version));
    machine.containers().images().add(WORKLOAD);
    for (String program : List.of(layout.toString(), "etcdctl", "etcdutl")) {
      machine.files().write("/usr/local/bin/" + program, EXECUTABLE);
    }
    Simulation simulation = installations.simulation();
    Kubelet kubelet =
        new Kubelet(machine, simulation, installations.network(), installations.clients(), true);
    Node node = new Node(installations, machine, kubelet);
    machine
        .units()
        .provide(
            layout.serverUnit(),
            new Process(
                machine,
                simulation,
                layout.serverUnit(),
                ended -> new Server(installations, machine, node, ended)),
            layout.component());
    machine
        .units()
        .provide(
            layout.agentUnit(),
            new Process(
                machine,
                simulation,
                layout.agentUnit(),
                ended -> new Agent(installations, machine, node)),
            layout.component());
  }
}
