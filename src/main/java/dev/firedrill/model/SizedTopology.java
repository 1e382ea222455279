package dev.firedrill.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Chooses all names and addresses of a cluster that is given only by its numbers of nodes. */
public final class SizedTopology {

  /** The largest number of control plane nodes. */
  public static final int MOST_CONTROL_PLANES = 9;

  /** The largest number of worker nodes. */
  public static final int MOST_WORKERS = 200;

  /** The largest number of machines with external etcd. */
  public static final int MOST_ETCD = 9;

  private static final String NETWORK = "172.30.9.";
  private static final int LOAD_BALANCER = 10;
  private static final int FIRST_ETCD = 20;
  private static final int FIRST_WORKER = 30;

  private static final Map<NodeRole, String> NAMES =
      Map.of(NodeRole.CONTROL_PLANE, "cp-", NodeRole.WORKER, "worker-", NodeRole.ETCD, "etcd-");

  private SizedTopology() {}

  /**
   * Returns a cluster; several control plane nodes are behind a load balancer.
   *
   * @param etcd the number of machines with external etcd; 0 if it runs on the control plane nodes
   */
  public static Topology of(int controlPlanes, int workers, int etcd) {
    return of(
        "sized-%d-%d".formatted(controlPlanes, workers) + (etcd == 0 ? "" : "-" + etcd),
        NETWORK + "0/24",
        "10.244.0.0/16",
        Map.of(
            NodeRole.CONTROL_PLANE, controlPlanes, NodeRole.WORKER, workers, NodeRole.ETCD, etcd),
        NETWORK + LOAD_BALANCER,
        (role, number) ->
            NETWORK
                + switch (role) {
                  case CONTROL_PLANE -> LOAD_BALANCER + number;
                  case ETCD -> FIRST_ETCD + number;
                  case WORKER -> FIRST_WORKER + number;
                });
  }

  /**
   * Returns a cluster in another network.
   *
   * @param numbers the number of machines of each role
   * @param loadBalancer the address of the load balancer, if there are several control plane nodes
   * @param address returns the address of a machine by its role and its number, which starts at 1
   */
  public static Topology of(
      String name,
      String subnet,
      String podSubnet,
      Map<NodeRole, Integer> numbers,
      String loadBalancer,
      BiFunction<NodeRole, Integer, String> address) {
    List<Machine> machines = new ArrayList<>();
    for (NodeRole role : NodeRole.values()) {
      for (int i = 1; i <= numbers.getOrDefault(role, 0); i++) {
        machines.add(new Machine(new NodeName(NAMES.get(role) + i), role, address.apply(role, i)));
      }
    }
    String balancer = numbers.get(NodeRole.CONTROL_PLANE) == 1 ? "" : loadBalancer;
    return new Topology(
        name,
        "firedrill/node",
        subnet,
        podSubnet,
        "10.96.0.0/16",
        HostPort.of(balancer.isEmpty() ? machines.get(0).address() : balancer, Topology.API_PORT),
        balancer,
        machines);
  }
}
