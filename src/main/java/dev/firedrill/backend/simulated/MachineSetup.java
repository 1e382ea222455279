package dev.firedrill.backend.simulated;

import dev.firedrill.backend.simulated.access.SimulatedClients;
import dev.firedrill.backend.simulated.k3s.Layout;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Places;
import dev.firedrill.backend.simulated.machine.SimulatedReleases.Catalogue;
import dev.firedrill.backend.simulated.machine.Tool;
import dev.firedrill.backend.simulated.network.Network;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import java.util.Map;

/** Creates the machines of a simulated cluster for one distribution. */
public interface MachineSetup {

  /** Machines with kubeadm's programs, a kubelet and the manifest of a pod network. */
  MachineSetup KUBEADM = new KubeadmSetup();

  /** Machines with k3s and the files of its installer. */
  MachineSetup K3S = new K3sSetup(Layout.K3S);

  /** Machines with RKE2 and the files of its installer. */
  MachineSetup RKE2 = new K3sSetup(Layout.RKE2);

  /** The paths of the distribution's certificates and credentials. */
  Places places();

  /** The available releases. */
  Catalogue releases();

  /** Steps and faults that need a function without a simulation, each with the reason. */
  Map<String, String> notSimulated();

  /** The distribution's own command-line programs, by name. */
  Map<String, Tool> tools(Simulation simulation, Network network);

  /** Returns a maker for the machines of one cluster. */
  Maker maker(Simulation simulation, Network network, SimulatedClients clients);

  /** Makes machines of one cluster. */
  @FunctionalInterface
  interface Maker {

    /** A new machine with the node image of that version. */
    Machine make(NodeName name, String address, Version version);
  }
}
