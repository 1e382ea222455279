package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Bootstrap;
import dev.firedrill.distribution.JoinTicket;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * Creates clusters as in "High Availability Embedded etcd" of the k3s documentation. Secrets are
 * written to files that only root can read, never to a command line. The token stays on the
 * machine, because a server that loses its data needs it to join again.
 */
record K3sBootstrap(Flavor flavor) implements Bootstrap {

  /** Written after a successful start or join. */
  private String joined() {
    return flavor.etc() + "/.firedrill-joined";
  }

  @Override
  public boolean hasJoined(NodeShell node) {
    return RequiredCommand.exists(node, joined());
  }

  /**
   * Does nothing: the next attempt continues an incomplete start. A server that has started may
   * already be an etcd member, and deleting its data would leave a member without data.
   */
  @Override
  public boolean reset(NodeShell node) {
    return false;
  }

  @Override
  public void initialise(NodeShell first, Topology topology, Version version) {
    Machine machine = topology.machine(topology.firstControlPlane());
    requireRelease(first, version);
    configure(first, K3sConfiguration.first(flavor, topology, machine));
    flavor.server().enable(first);
    joinOthersLater(first, machine, topology);
    first.write(joined(), new byte[0], "0600");
  }

  /** Otherwise the server would create a new cluster after a loss of its data. */
  private void joinOthersLater(NodeShell first, Machine machine, Topology topology) {
    if (!topology.otherControlPlanes().isEmpty()) {
      keepToken(first);
      configure(first, K3sConfiguration.joining(flavor, topology, machine));
    }
  }

  @Override
  public void rebuild(
      NodeShell node,
      Machine machine,
      Topology topology,
      Version version,
      Map<String, byte[]> saved) {
    requireRelease(node, version);
    keepToken(node);
    configure(node, K3sConfiguration.rebuilt(flavor, topology, machine));
    flavor.server().enable(node);
    joinOthersLater(node, machine, topology);
    node.write(joined(), new byte[0], "0600");
  }

  @Override
  public JoinTicket issueTicket(NodeShell controlPlane, NodeRole role) {
    K3sFiles paths = flavor.files(controlPlane);
    String file = role == NodeRole.CONTROL_PLANE ? paths.token() : paths.agentToken();
    return new K3sTicket(new String(controlPlane.read(file), StandardCharsets.UTF_8).strip());
  }

  /** See "How Agent Node Registration Works" in the k3s documentation. */
  @Override
  public Optional<String> nameConflict(NodeShell node, KubernetesClient client) {
    String name = node.node().value();
    String secret = name + ".node-password." + flavor;
    boolean taken =
        !RequiredCommand.exists(node, K3sFiles.NODE_PASSWORD)
            && client.nodes().withName(name).get() != null
            && client.secrets().inNamespace("kube-system").withName(secret).get() != null;
    return taken
        ? Optional.of("the node password of an earlier machine in the Secret kube-system/" + secret)
        : Optional.empty();
  }

  @Override
  public void join(NodeShell node, Machine machine, Topology topology, JoinTicket ticket) {
    byte[] token = K3sTicket.of(ticket).token().getBytes(StandardCharsets.UTF_8);
    node.write(flavor.joinToken(), token, "0600");
    configure(node, K3sConfiguration.joining(flavor, topology, machine));
    service(machine).enable(node);
    node.write(joined(), new byte[0], "0600");
  }

  /** An older release cannot read the data of a newer one. */
  private void requireRelease(NodeShell node, Version version) {
    String installed = K3sProgram.installed(flavor, node);
    if (!installed.equals(version.toString())) {
      throw UnexpectedContent.on(
          node.node(),
          flavor.files(node).program(),
          version.toString(),
          installed,
          "create the machine from the image of that release; nothing was changed");
    }
  }

  /**
   * Configures the server to start and join with its existing token.
   *
   * @throws UnexpectedContent if it has no token
   */
  void keepToken(NodeShell server) {
    String token = flavor.files(server).token();
    if (!RequiredCommand.exists(server, token)) {
      throw UnexpectedContent.on(
          server.node(),
          token,
          "the token of the cluster",
          "no such file",
          "restore the PKI first; "
              + flavor
              + " would create another token, which cannot decrypt the join"
              + " data"
              + " in etcd");
    }
    server.write(flavor.joinToken(), server.read(token), "0600");
  }

  private K3sService service(Machine machine) {
    return machine.role() == NodeRole.CONTROL_PLANE ? flavor.server() : flavor.agent();
  }

  private void configure(NodeShell node, String configuration) {
    node.write(flavor.config(), configuration.getBytes(StandardCharsets.UTF_8), "0600");
  }

  @Override
  public Optional<String> networkManifest(NodeShell controlPlane, String podSubnet) {
    return Optional.empty();
  }
}
