package dev.firedrill.backend.containers;

import dev.firedrill.model.HostPort;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import java.util.stream.Collectors;

/** HAProxy's configuration for a topology. */
final class LoadBalancerConfiguration {

  /** The NodePort of the workload on every node. */
  private static final int WORKLOAD_NODE_PORT = 30080;

  // The health check of an API server does not verify its certificate: the check only selects a
  // backend and is never evidence of health. If an API server is down, HAProxy closes its
  // connections, so that clients such as the kubelet reconnect to another API server. HAProxy does
  // not close connections to the workload, because a late check would interrupt requests that the
  // workload still serves. HAProxy retries a refused connection on another server at once. The long
  // timeouts are for watches.
  private static final String COMMON =
      """
      global
        log stdout format raw local0 notice
        maxconn 4096

      defaults
        mode tcp
        log global
        timeout connect 1s
        timeout client 1h
        timeout server 1h
        timeout check 2s
        retries 3
        option redispatch 1
        balance roundrobin
        default-server inter 1s fall 3 rise 2

      """;

  private LoadBalancerConfiguration() {}

  /** The configuration file. Equal topologies give equal files. */
  static String of(Topology topology) {
    return COMMON
        + """
        frontend kubernetes-api
          bind *:6443
          default_backend control-planes

        backend control-planes
          option httpchk GET /readyz
          # 401: it knows no anonymous, as one of k3s.
          http-check expect rstatus ^(200|401)$
        %s
        # Only RKE2 uses this port. Without checks, other clusters get no traffic on it.
        listen supervisors
          bind *:9345
          retries 10
        %s
        frontend workload
          bind *:80
          default_backend nodes

        backend nodes
        %s\
        """
            .formatted(controlPlanes(topology), supervisors(topology), nodes(topology));
  }

  private static String controlPlanes(Topology topology) {
    return topology.machines().stream()
        .filter(machine -> machine.role() == NodeRole.CONTROL_PLANE)
        .map(
            machine ->
                server(
                    machine,
                    6443,
                    "check check-ssl verify none inter 500ms fall 2 rise 1 on-marked-down"
                        + " shutdown-sessions"))
        .collect(Collectors.joining());
  }

  private static String supervisors(Topology topology) {
    return topology.controlPlanes().stream()
        .map(name -> server(topology.machine(name), 9345, "no-check"))
        .collect(Collectors.joining());
  }

  private static String nodes(Topology topology) {
    return topology.machines().stream()
        .filter(machine -> machine.role() != NodeRole.ETCD)
        .map(machine -> server(machine, WORKLOAD_NODE_PORT, "check"))
        .collect(Collectors.joining());
  }

  private static String server(Machine machine, int port, String options) {
    return "  server %s %s %s\n"
        .formatted(machine.name(), HostPort.of(machine.address(), port), options);
  }
}
