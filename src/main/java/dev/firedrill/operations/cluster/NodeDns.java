package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.NetworkProbe;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks the cluster DNS from the nodes, because Firedrill starts no pod in the cluster of an
 * operator. A network policy can refuse nodes, except the node of the DNS pod ("Network Policies"
 * in the Kubernetes documentation). The preflight records this in the run folder.
 */
public final class NodeDns {

  private static final String CHECK = "DNS from the nodes";
  private static final String OBJECT = "the cluster";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** One lost UDP packet is no refusal. */
  private static final int ATTEMPTS = 2;

  private final OperationContext context;
  private final Checks checks;
  private final KubernetesClient client;
  private final Path refused;

  /** A ready DNS pod. */
  private record Server(String node, String address, int port) {}

  public NodeDns(OperationContext context, Checks checks) {
    this.context = context;
    this.checks = checks;
    this.client = context.cluster().kubernetes().client();
    this.refused = context.runFolder().resolve("dns-refuses-nodes.txt");
  }

  /** Finds out which test is possible, and fails if the DNS does not work before the change. */
  public void preflight() {
    try {
      ClusterDns dns = ClusterDns.of(client);
      List<Server> servers = servers(dns);
      Optional<NodeName> node =
          nodes()
              .filter(
                  each ->
                      IntStream.range(0, ATTEMPTS).noneMatch(any -> reaches(each, dns, servers)))
              .findFirst();
      if (node.isPresent()) {
        Files.createDirectories(context.runFolder());
        Files.writeString(refused, node.get() + "\n");
        verify();
      }
    } catch (OperationFailed noService) {
      checks.check(CHECK, OBJECT, false, "a Service with port 53 in kube-system", "none");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + refused, e);
    }
  }

  /** The Service alone can choose a pod on the same node. */
  private boolean reaches(NodeName node, ClusterDns dns, List<Server> servers) {
    return dns.answers(probe(node))
        && servers.stream()
            .filter(server -> !server.node().equals(node.value()))
            .limit(1)
            .allMatch(server -> dns.answers(probe(node), server.address(), server.port()));
  }

  /**
   * Asks from all nodes, or only from those of the DNS pods if the preflight found no more
   * possible.
   */
  void verify() {
    ClusterDns dns = ClusterDns.of(client);
    try {
      if (Files.exists(refused)) {
        checks.advise(
            CHECK,
            "the DNS server " + dns.address(),
            false,
            "an answer for each node",
            "it does not answer all nodes before the upgrade, for example because of a NetworkPolicy",
            "test DNS from your own pods: Firedrill asks each DNS pod only from its own node");
        context.await(
            new Condition<>("answering their own nodes", "the DNS pods", () -> local(dns)), LIMIT);
      } else {
        nodes().forEach(node -> awaitAnswer(dns, node));
      }
      checks.check(CHECK, OBJECT, true, "an address", "an address");
    } catch (WaitTimeout waited) {
      checks.check(CHECK, OBJECT, false, "an address", waited.getMessage());
    }
  }

  private void awaitAnswer(ClusterDns dns, NodeName node) {
    context.await(
        new Condition<>(
            "answering node " + node,
            "the DNS server " + dns.address(),
            () -> Poll.when(dns.answers(probe(node)), () -> "no address")),
        LIMIT);
  }

  private Poll<Boolean> local(ClusterDns dns) {
    List<Server> servers = servers(dns);
    List<String> silent =
        servers.stream()
            .filter(
                each -> !dns.answers(probe(new NodeName(each.node())), each.address(), each.port()))
            .map(Server::address)
            .toList();
    return Poll.when(
        !servers.isEmpty() && silent.isEmpty(),
        () -> servers.isEmpty() ? "no ready DNS pod" : "no address from " + silent);
  }

  private List<Server> servers(ClusterDns dns) {
    return client
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace("kube-system")
        .withLabel("kubernetes.io/service-name", dns.service())
        .list()
        .getItems()
        .stream()
        .flatMap(NodeDns::servers)
        .filter(server -> nodes().anyMatch(node -> node.value().equals(server.node())))
        .toList();
  }

  private static Stream<Server> servers(EndpointSlice slice) {
    if (slice.getPorts() == null || slice.getEndpoints() == null) {
      return Stream.empty();
    }
    return slice.getPorts().stream()
        .filter(port -> "UDP".equals(port.getProtocol()))
        .map(EndpointPort::getPort)
        .limit(1)
        .flatMap(
            port ->
                slice.getEndpoints().stream()
                    .filter(each -> !Boolean.FALSE.equals(each.getConditions().getReady()))
                    .map(each -> new Server(each.getNodeName(), each.getAddresses().get(0), port)));
  }

  private Stream<NodeName> nodes() {
    return context.cluster().topology().nodes().stream();
  }

  private NetworkProbe probe(NodeName node) {
    return new NetworkProbe(context.shell(node), List.of());
  }
}
