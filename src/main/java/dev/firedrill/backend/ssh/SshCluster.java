package dev.firedrill.backend.ssh;

import dev.firedrill.backend.remote.ClusterFiles;
import dev.firedrill.backend.remote.JetcdAdmin;
import dev.firedrill.backend.remote.KubeconfigAccess;
import dev.firedrill.backend.remote.SqliteAdmin;
import dev.firedrill.model.ClusterInventory;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.HostPort;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.EtcdAdmin;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.ports.ReleaseSource;
import dev.firedrill.ports.TimeSource;
import io.fabric8.kubernetes.client.Config;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An existing cluster whose machines are reached with SSH. Connects directly to the API, and to
 * each etcd member through a tunnel, because firewalls often close etcd's client port. Supports no
 * faults on machines. {@link #close} closes connections only.
 */
public final class SshCluster implements Cluster, AutoCloseable {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int ETCD_PORT = 2379;
  private static final int HTTPS = 443;

  /**
   * The host that fabric8 returns for a kubeconfig without a server: the address of the API for
   * pods.
   */
  private static final String NOT_SAID = URI.create(Config.DEFAULT_MASTER_URL).getHost();

  private final Topology topology;
  private final TimeSource time;
  private final Map<NodeName, SshConnection> connections;
  private final KubeconfigAccess kubernetes;
  private final JetcdAdmin etcd;
  private final ReleaseSource releases;
  private final SshReboot reboot;

  private SshCluster(
      ClusterInventory inventory,
      Map<NodeName, SshConnection> connections,
      ClusterFiles files,
      TimeSource time,
      Installation installation,
      Function<Cluster, ReleaseSource> packages) {
    this.topology = inventory.topology();
    this.time = time;
    this.connections = Map.copyOf(connections);
    this.kubernetes = new KubeconfigAccess(topology, this::shell, files);
    this.etcd = new JetcdAdmin(topology, this::shell, files, this::memberEndpoint);
    this.releases =
        inventory.packaged()
            ? packages.apply(this)
            : new SshReleases(
                inventory.releases().orElse(null), topology.machines(), this::shell, installation);
    this.reboot = new SshReboot(this::shell, time);
  }

  /**
   * Opens the cluster. If the inventory has no address for the API, connects to the control plane
   * nodes until one returns it.
   *
   * @param files the paths of the administrator's credentials on a control plane node
   * @param packages the releases in the package repositories of the machines, if the inventory uses
   *     them
   * @throws ClusterUnreachable if no control plane node returns the address of the API
   */
  public static SshCluster open(
      ClusterInventory inventory,
      ClusterFiles files,
      TimeSource time,
      Installation installation,
      Function<Cluster, ReleaseSource> packages) {
    Map<NodeName, SshConnection> connections = new HashMap<>();
    inventory
        .ways()
        .forEach(
            (node, way) ->
                connections.put(
                    node, new SshConnection(node, way, inventory.key(), inventory.knownHosts())));
    try {
      ClusterInventory reached =
          inventory.topology().controlPlaneEndpoint().isEmpty()
              ? inventory.reachedAt(endpoint(inventory, connections, files, time))
              : inventory;
      return new SshCluster(reached, connections, files, time, installation, packages);
    } catch (RuntimeException e) {
      connections.values().forEach(SshConnection::close);
      throw e;
    }
  }

  /** Reads the address of the API from the administrator's kubeconfig. */
  private static String endpoint(
      ClusterInventory inventory,
      Map<NodeName, SshConnection> connections,
      ClusterFiles files,
      TimeSource time) {
    List<String> seen = new ArrayList<>();
    for (NodeName node : inventory.topology().controlPlanes()) {
      try {
        SshShell shell = new SshShell(connections.get(node), time);
        Optional<String> server =
            server(new String(shell.read(files.adminKubeconfig()), StandardCharsets.UTF_8));
        if (server.isPresent()) {
          // k3s writes the loopback address of the node itself.
          return HostPort.host(server.get()).startsWith("127.")
              ? HostPort.of(
                  inventory.topology().machine(node).address(), HostPort.port(server.get()))
              : server.get();
        }
        seen.add(
            "%s on node %s is not a kubeconfig with the address of the API"
                .formatted(files.adminKubeconfig(), node));
      } catch (NodeUnreachable | CommandTimedOut | FileNotAccessible e) {
        seen.add(String.valueOf(e.getMessage()));
      }
    }
    throw new ClusterUnreachable(inventory.topology().name(), seen);
  }

  /** Catches every exception of the parser and drops its message, which may quote a private key. */
  private static Optional<String> server(String kubeconfig) {
    try {
      URI server = URI.create(Config.fromKubeconfig(kubeconfig).getMasterUrl());
      int port = server.getPort() == -1 ? HTTPS : server.getPort();
      return Optional.ofNullable(server.getHost())
          .filter(host -> !host.equals(NOT_SAID))
          .map(host -> HostPort.of(HostPort.plain(host), port));
    } catch (RuntimeException unreadable) {
      return Optional.empty();
    }
  }

  @Override
  public Topology topology() {
    return topology;
  }

  @Override
  public SshShell shell(NodeName node) {
    return new SshShell(connection(node), time);
  }

  @Override
  public KubeconfigAccess kubernetes() {
    return kubernetes;
  }

  @Override
  public EtcdAdmin etcd() {
    return topology.datastore() == Datastore.SQLITE
        ? new SqliteAdmin(topology.firstControlPlane(), kubernetes)
        : etcd;
  }

  @Override
  public ReleaseSource releases() {
    return releases;
  }

  @Override
  public TimeSource time() {
    return time;
  }

  @Override
  public <T> Optional<T> capability(Class<T> kind) {
    return kind.isInstance(reboot) ? Optional.of(kind.cast(reboot)) : Optional.empty();
  }

  @Override
  public void close() {
    kubernetes.close();
    etcd.close();
    connections.values().forEach(SshConnection::close);
  }

  private String memberEndpoint(NodeName node) {
    try {
      // The guide for external etcd lets members listen only at the addresses of their machines.
      Machine machine = topology.machine(node);
      String address = machine.address();
      String host = machine.role() == NodeRole.ETCD ? address : HostPort.loopback(address);
      return HostPort.https(LOOPBACK, connection(node).forward(host, ETCD_PORT));
    } catch (NodeUnreachable e) {
      throw new EtcdUnavailable("cannot reach etcd through its machine: " + e.getMessage(), e);
    }
  }

  private SshConnection connection(NodeName node) {
    // Throws if the topology has no such machine.
    SshConnection connection = connections.get(topology.machine(node).name());
    if (connection == null) {
      throw new IllegalStateException("the inventory has no SSH access for node " + node);
    }
    return connection;
  }

  @Override
  public boolean isRehearsal() {
    return false;
  }
}
