package dev.firedrill.run.cluster;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of a cluster that its inventory does not list. */
final class UnlistedNodes {

  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

  private UnlistedNodes() {}

  /** Asks the API server; empty if it does not answer. */
  static Optional<List<Machine>> of(Topology listed, KubernetesClient client) {
    Set<String> known =
        listed.machines().stream()
            .flatMap(machine -> Stream.of(machine.name().value(), machine.address()))
            .collect(Collectors.toSet());
    try {
      return Optional.of(
          client.nodes().list().getItems().stream()
              .flatMap(UnlistedNodes::machine)
              .filter(machine -> !known.contains(machine.name().value()))
              .filter(machine -> !known.contains(machine.address()))
              .toList());
    } catch (KubernetesClientException noAnswer) {
      return Optional.empty();
    }
  }

  private static Stream<Machine> machine(Node node) {
    NodeRole role =
        node.getMetadata().getLabels().containsKey(CONTROL_PLANE)
            ? NodeRole.CONTROL_PLANE
            : NodeRole.WORKER;
    return node.getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .map(NodeAddress::getAddress)
        .limit(1)
        .map(address -> new Machine(new NodeName(node.getMetadata().getName()), role, address));
  }
}
