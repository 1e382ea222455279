package dev.firedrill.distribution.k3s;

import dev.firedrill.model.Component;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.HostPort;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Subnet;
import dev.firedrill.model.Topology;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The {@code config.yaml} of k3s. Servers only run pods of the system, as "High Availability
 * Embedded etcd" of the k3s documentation recommends. Of the packaged components only CoreDNS is
 * enabled, because the images of the others would have to be pulled.
 */
final class K3sConfiguration {

  private static final String NODE =
      """
      node-ip: %s
      """;

  private static final String SERVER =
      """
      tls-san: ["%s"]
      cluster-cidr: %s
      service-cidr: %s
      cluster-dns: %s
      %s
      node-taint: ["node-role.kubernetes.io/control-plane:NoSchedule"]
      write-kubeconfig-mode: "0600"
      """;

  private static final String DISABLED =
      "disable: [traefik, servicelb, metrics-server, local-storage]\ndisable-helm-controller: true";

  /** RKE2 needs its Helm controller, which installs the pod network and CoreDNS. */
  private static final String DISABLED_ON_RKE2 =
      "disable: [rke2-ingress-nginx, rke2-metrics-server]";

  /** The port at which machines join an RKE2 server. k3s uses the port of the API. */
  static final int SUPERVISOR = 9345;

  /** Ends the keys for additional flags, for example {@code kube-apiserver-arg}. */
  static final String FLAGS = "-arg";

  /** The number of the address for DNS in the Service network, as in kubeadm. */
  private static final int DNS = 10;

  private static final String JOINING =
      """
      server: https://%s
      token-file: %s
      """;

  private K3sConfiguration() {}

  /**
   * The server that creates the cluster. k3s uses SQLite unless its configuration asks for etcd.
   */
  static String first(Flavor flavor, Topology topology, Machine machine) {
    String etcd =
        flavor == Flavor.K3S && topology.datastore() == Datastore.ETCD
            ? "cluster-init: true\n"
            : "";
    return etcd + server(flavor, topology, machine);
  }

  /** The first server of a rebuilt cluster. It uses the restored token. */
  static String rebuilt(Flavor flavor, Topology topology, Machine machine) {
    return "token-file: " + flavor.joinToken() + "\n" + first(flavor, topology, machine);
  }

  /** A server or agent that joins. */
  static String joining(Flavor flavor, Topology topology, Machine machine) {
    String api = topology.controlPlaneEndpoint();
    String join =
        JOINING.formatted(
            flavor == Flavor.RKE2 ? HostPort.of(HostPort.host(api), SUPERVISOR) : api,
            flavor.joinToken());
    return machine.role() == NodeRole.CONTROL_PLANE
        ? join + server(flavor, topology, machine)
        : join + NODE.formatted(machine.address());
  }

  private static String server(Flavor flavor, Topology topology, Machine machine) {
    String endpoint = topology.controlPlaneEndpoint();
    return NODE.formatted(machine.address())
        + SERVER.formatted(
            HostPort.host(endpoint),
            topology.podSubnet(),
            topology.serviceSubnet(),
            Subnet.parse(topology.serviceSubnet()).address(DNS),
            flavor == Flavor.RKE2 ? DISABLED_ON_RKE2 : DISABLED)
        + topology.flags().keySet().stream()
            .map(component -> flags(component, topology.flagsOf(component)))
            .sorted()
            .collect(Collectors.joining());
  }

  private static String flags(Component component, Map<String, String> flags) {
    return flags.entrySet().stream()
        .map(flag -> "\"%s=%s\"".formatted(flag.getKey(), flag.getValue()))
        .sorted()
        .collect(Collectors.joining(", ", component + FLAGS + ": [", "]\n"));
  }
}
