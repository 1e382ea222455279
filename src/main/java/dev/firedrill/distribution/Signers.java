package dev.firedrill.distribution;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.NodeUnreachable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The machines with the keys of the certificate authorities (CAs): a control plane node, and with
 * external etcd also the machines of etcd, because the control plane nodes do not have the key of
 * etcd's CA.
 *
 * @param machines the control plane node first
 */
public record Signers(List<NodeShell> machines) {

  /** Copies the list. */
  public Signers {
    machines = List.copyOf(machines);
  }

  /** The machines of a cluster, with that control plane node. */
  public static Signers of(
      Topology topology, NodeName controlPlane, Function<NodeName, NodeShell> shells) {
    List<NodeShell> machines = new ArrayList<>(List.of(shells.apply(controlPlane)));
    topology.externalEtcd().forEach(node -> machines.add(shells.apply(node)));
    return new Signers(machines);
  }

  /** These machines, and then the other control plane nodes. */
  public Signers orAny(Topology topology, Function<NodeName, NodeShell> shells) {
    return new Signers(
        Stream.concat(
                machines.stream(),
                topology.controlPlanes().stream()
                    .filter(node -> !node.equals(machines.get(0).node()))
                    .map(shells))
            .toList());
  }

  /** The files that none of the machines has. */
  public List<String> missing(List<String> files) {
    return files.stream()
        .filter(file -> machines.stream().noneMatch(each -> has(each, file)))
        .toList();
  }

  /** The first machine that has this file; the control plane node if none has it. */
  public NodeShell with(String file) {
    return machines.size() == 1
        ? machines.get(0)
        : machines.stream()
            .filter(machine -> has(machine, file))
            .findFirst()
            .orElse(machines.get(0));
  }

  /** The machine that can sign the certificates of that authority, given without extension. */
  public NodeShell of(String authority) {
    return with(authority + ".key");
  }

  private static boolean has(NodeShell machine, String file) {
    try {
      return RequiredCommand.exists(machine, file);
    } catch (NodeUnreachable | CommandTimedOut silent) {
      return false;
    }
  }
}
