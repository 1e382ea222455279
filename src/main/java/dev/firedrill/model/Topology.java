package dev.firedrill.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The machines of a cluster and their networks, as described in {@code clusters/*.yaml}.
 *
 * @param name the name of the topology and of the cluster
 * @param imageRepository the node image without its tag; the tag is the Kubernetes version
 * @param subnet the network of the machines in CIDR notation
 * @param podSubnet the pod network; with dual stack an IPv4 and an IPv6 network with a comma
 * @param serviceSubnet the service network, in the same form
 * @param controlPlaneEndpoint host and port of the API: the load balancer, or the only control
 *     plane node
 * @param loadBalancer the address of the load balancer, or empty
 * @param machines control plane nodes first, in the order in which they join; machines with
 *     external etcd last
 * @param flags additional flags without their dashes, for each control plane component
 * @param datastore the database of the cluster; the files of older runs do not name it
 */
public record Topology(
    String name,
    String imageRepository,
    String subnet,
    String podSubnet,
    String serviceSubnet,
    String controlPlaneEndpoint,
    String loadBalancer,
    List<Machine> machines,
    Map<Component, Map<String, String>> flags,
    Datastore datastore) {

  /** The default port of an API server. */
  public static final int API_PORT = 6443;

  /** The host name of the load balancer in faults of connections. */
  public static final NodeName LOAD_BALANCER = new NodeName("load-balancer");

  /** Copies the list of machines and the flags. */
  public Topology {
    machines = List.copyOf(machines);
    flags =
        flags.entrySet().stream()
            .collect(
                Collectors.toUnmodifiableMap(Map.Entry::getKey, e -> Map.copyOf(e.getValue())));
    datastore = Objects.requireNonNullElse(datastore, Datastore.ETCD);
  }

  /** A cluster with etcd and without additional flags. */
  public Topology(
      String name,
      String imageRepository,
      String subnet,
      String podSubnet,
      String serviceSubnet,
      String controlPlaneEndpoint,
      String loadBalancer,
      List<Machine> machines) {
    this(
        name,
        imageRepository,
        subnet,
        podSubnet,
        serviceSubnet,
        controlPlaneEndpoint,
        loadBalancer,
        machines,
        Map.of(),
        Datastore.ETCD);
  }

  /** The same machines with another datastore. */
  public Topology with(Datastore other) {
    return new Topology(
        name,
        imageRepository,
        subnet,
        podSubnet,
        serviceSubnet,
        controlPlaneEndpoint,
        loadBalancer,
        machines,
        flags,
        other);
  }

  /** True if machines, pods or Services have IPv6 addresses. */
  public boolean hasIpv6() {
    return (subnet + podSubnet + serviceSubnet).contains(":");
  }

  /** The additional flags of that component, without their dashes. */
  public Map<String, String> flagsOf(Component component) {
    return flags.getOrDefault(component, Map.of());
  }

  /** The control plane nodes; the first one initialises the cluster. */
  public List<NodeName> controlPlanes() {
    return named(NodeRole.CONTROL_PLANE);
  }

  /** The control plane node that initialises the cluster. */
  public NodeName firstControlPlane() {
    return controlPlanes().get(0);
  }

  /** All control plane nodes except the first. */
  public List<NodeName> otherControlPlanes() {
    List<NodeName> all = controlPlanes();
    return all.subList(1, all.size());
  }

  /** The worker nodes. */
  public List<NodeName> workers() {
    return named(NodeRole.WORKER);
  }

  /** All Kubernetes nodes, control plane nodes first. */
  public List<NodeName> nodes() {
    return machines.stream()
        .filter(machine -> machine.role() != NodeRole.ETCD)
        .map(Machine::name)
        .toList();
  }

  /** The machines that run only etcd; empty if etcd runs on the control plane nodes. */
  public List<NodeName> externalEtcd() {
    return named(NodeRole.ETCD);
  }

  /** The machines with an etcd member. */
  public List<NodeName> etcdNodes() {
    List<NodeName> external = externalEtcd();
    return external.isEmpty() ? controlPlanes() : external;
  }

  /** The machines with a part of the control plane, etcd included. */
  public List<NodeName> controlPlaneMachines() {
    return Stream.concat(controlPlanes().stream(), externalEtcd().stream()).toList();
  }

  /** All machines, also those that are no Kubernetes nodes. */
  public List<NodeName> machineNames() {
    return machines.stream().map(Machine::name).toList();
  }

  /**
   * Returns the machine with this name.
   *
   * @throws IllegalArgumentException if there is none; the message names all machines
   */
  public Machine machine(NodeName node) {
    return machines.stream()
        .filter(machine -> machine.name().equals(node))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "no machine \""
                        + node
                        + "\" in topology "
                        + name
                        + "; available: "
                        + machineNames()));
  }

  /**
   * Returns the node image for a Kubernetes version. Tags cannot contain a plus sign, so a hyphen
   * replaces it.
   */
  public String image(Version version) {
    return imageRepository + ":" + version.toString().replace('+', '-');
  }

  private List<NodeName> named(NodeRole role) {
    return machines.stream().filter(machine -> machine.role() == role).map(Machine::name).toList();
  }

  /** True if clients of several control plane nodes reach the API at the address of one of them. */
  public boolean lacksLoadBalancer() {
    return controlPlanes().size() > 1
        && machines.stream()
            .anyMatch(machine -> machine.address().equals(HostPort.host(controlPlaneEndpoint)));
  }
}
