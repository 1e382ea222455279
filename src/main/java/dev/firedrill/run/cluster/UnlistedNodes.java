package dev.firedrill.run.cluster;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.run.CommandRefused;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes of a cluster that its inventory does not list. */
final class UnlistedNodes {

  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";
  private static final String K3S_ETCD = "node-role.kubernetes.io/etcd";

  private UnlistedNodes() {}

  /**
   * Asks the API server; empty if it does not answer.
   *
   * @throws CommandRefused if the inventory lists a control plane node as a worker
   */
  static Optional<List<Machine>> of(Topology listed, KubernetesClient client) {
    Set<String> known =
        listed.machines().stream()
            .flatMap(machine -> Stream.of(machine.name().value(), machine.address()))
            .collect(Collectors.toSet());
    try {
      Set<String> apiServers = withApiServer(client);
      List<String> mistaken =
          listed.workers().stream()
              .filter(node -> apiServers.contains(node.value()))
              .map(
                  node ->
                      "node %s runs an API server, but the inventory lists it as a worker. Next: set \"role: control-plane\""
                          .formatted(node))
              .toList();
      if (!mistaken.isEmpty()) {
        throw new CommandRefused(mistaken);
      }
      return Optional.of(
          client.nodes().list().getItems().stream()
              .flatMap(node -> machine(node, apiServers))
              .filter(machine -> !known.contains(machine.name().value()))
              .filter(machine -> !known.contains(machine.address()))
              .toList());
    } catch (KubernetesClientException noAnswer) {
      return Optional.empty();
    }
  }

  /** A Node object that was deleted and registered again has no role label. */
  private static Set<String> withApiServer(KubernetesClient client) {
    return client
        .pods()
        .inNamespace("kube-system")
        .withLabel("component", "kube-apiserver")
        .list()
        .getItems()
        .stream()
        .filter(
            pod -> pod.getMetadata().getAnnotations().containsKey("kubernetes.io/config.mirror"))
        .map(pod -> pod.getSpec().getNodeName())
        .collect(Collectors.toSet());
  }

  private static Stream<Machine> machine(Node node, Set<String> apiServers) {
    Map<String, String> labels = node.getMetadata().getLabels();
    NodeRole role =
        labels.containsKey(CONTROL_PLANE)
                || labels.containsKey(K3S_ETCD)
                || apiServers.contains(node.getMetadata().getName())
            ? NodeRole.CONTROL_PLANE
            : NodeRole.WORKER;
    return node.getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .map(NodeAddress::getAddress)
        .limit(1)
        .map(address -> new Machine(new NodeName(node.getMetadata().getName()), role, address));
  }
}
