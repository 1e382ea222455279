package dev.firedrill.backend.simulated.traffic;

import dev.firedrill.backend.simulated.api.ApiListener;
import dev.firedrill.backend.simulated.api.ApiRequest;
import dev.firedrill.backend.simulated.api.Credentials;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.network.Address;
import dev.firedrill.backend.simulated.network.Forwarder;
import dev.firedrill.backend.simulated.network.Listener;
import dev.firedrill.backend.simulated.network.Network;
import dev.firedrill.backend.simulated.network.Unreachable;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The load balancer of a topology, with the configuration of the real one in containers. Checks the
 * readiness of API servers every 500 ms: 2 failures remove a server, 1 success restores it.
 * Connects to node ports every second, with 3 failures and 2 successes. If a server refuses a
 * connection, tries the next one.
 */
public final class LoadBalancer {

  /** The port of the API. */
  public static final int API_PORT = 6443;

  /** The port at which machines join RKE2 servers. It has no health checks. */
  public static final int SUPERVISOR_PORT = 9345;

  /** The port of the workload. */
  public static final int WORKLOAD_PORT = 80;

  private static final int NODE_PORT = 30080;
  private static final int OK = 200;
  private static final Duration API_CHECK = Duration.ofMillis(500);
  private static final Duration NODE_CHECK = Duration.ofSeconds(1);

  private final Network network;
  private final Pods pods;
  private final String host;
  private final Servers apiServers;
  private final Servers nodes;

  private LoadBalancer(Network network, Pods pods, Topology topology) {
    this.network = network;
    this.pods = pods;
    this.host = topology.loadBalancer();
    this.apiServers = new Servers(addresses(topology, topology.controlPlanes(), API_PORT), 2, 1);
    this.nodes = new Servers(addresses(topology, topology.nodes(), NODE_PORT), 3, 2);
  }

  /** Starts the topology's load balancer; does nothing if it has none. */
  public static void start(Simulation simulation, Network network, Topology topology) {
    if (topology.loadBalancer().isEmpty()) {
      return;
    }
    LoadBalancer balancer = new LoadBalancer(network, new Pods(network), topology);
    network.listen(new Address(balancer.host, API_PORT), (Forwarder) balancer::apiServer);
    network.listen(new Address(balancer.host, WORKLOAD_PORT), balancer.new Workload());
    Servers supervisors =
        new Servers(addresses(topology, topology.controlPlanes(), SUPERVISOR_PORT), 1, 1);
    network.listen(
        new Address(balancer.host, SUPERVISOR_PORT),
        (Forwarder)
            () ->
                supervisors.inTurn().stream()
                    .filter(
                        each ->
                            network.reaches(balancer.host, each.host()) && balancer.listens(each))
                    .findFirst());
    simulation.every(
        API_CHECK,
        "load balancer checks API servers",
        () -> balancer.apiServers.check(balancer::isReady));
    simulation.every(
        NODE_CHECK,
        "load balancer checks node ports",
        () -> balancer.nodes.check(balancer::connects));
  }

  /** The workload's frontend. */
  final class Workload implements Listener {

    /** The available nodes, in round-robin order. */
    List<Address> inTurn() {
      return nodes.inTurn();
    }

    /** The load balancer's host, from which it connects to nodes. */
    String host() {
      return host;
    }
  }

  private Optional<Address> apiServer() {
    for (Address server : apiServers.inTurn()) {
      if (listens(server)) {
        return Optional.of(server);
      }
    }
    return Optional.empty();
  }

  private boolean listens(Address server) {
    try {
      network.connect(host, server);
      return true;
    } catch (Unreachable e) {
      return !e.refused();
    }
  }

  private boolean isReady(Address server) {
    try {
      ApiRequest ready = new ApiRequest("GET", "/readyz", Map.of(), "", new byte[0]);
      return network.connect(host, server) instanceof ApiListener api
          && api.handle(ready, new Credentials(null, ""), host).status() == OK;
    } catch (Unreachable e) {
      return false;
    }
  }

  private boolean connects(Address node) {
    return pods.behind(host, node).reached();
  }

  private static List<Address> addresses(Topology topology, List<NodeName> names, int port) {
    return names.stream().map(name -> new Address(topology.machine(name).address(), port)).toList();
  }
}
