package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.kernel.Recurring;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.network.Address;
import dev.firedrill.backend.simulated.network.Forwarder;
import dev.firedrill.backend.simulated.network.Unreachable;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code k3s agent}: requests its certificates from a server until it has them, then runs its node.
 * All components of the node connect to the API through the agent's own load balancer. The load
 * balancer keeps one server while that server answers.
 */
final class Agent implements Role, Forwarder {

  private static final int PASSWORD_BYTES = 16;
  private static final Duration LOOK = Duration.ofMillis(500);
  private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);
  private static final Duration SHORTEST_START = Duration.ofMillis(800);
  private static final Duration LONGEST_START = Duration.ofMillis(1600);

  private final K3sInstallations installations;
  private final Machine machine;
  private final Layout layout;
  private final Files files;
  private final Node node;
  private final Configuration configuration;
  private @Nullable Recurring looking;
  private @Nullable Address current;
  private Instant next = Instant.MIN;
  private boolean up;

  Agent(K3sInstallations installations, Machine machine, Node node) {
    this.installations = installations;
    this.machine = machine;
    this.layout = Layout.of(machine);
    this.files = machine.files();
    this.node = node;
    this.configuration = Configuration.read(files, layout.config());
  }

  @Override
  public void start() {
    Simulation simulation = installations.simulation();
    next = simulation.now().plus(simulation.random().between(SHORTEST_START, LONGEST_START));
    looking = simulation.every(LOOK, "k3s agent " + machine.name(), this::look);
  }

  @Override
  public void end() {
    if (looking != null) {
      looking.close();
    }
    node.end();
    installations.network().close(balancer(), this);
  }

  @Override
  public boolean isUp() {
    return up;
  }

  @Override
  public Optional<Address> next() {
    List<Address> servers = new ArrayList<>(installations.apiServers());
    // An API server of RKE2 also answers while its service is stopped.
    if (current != null && (servers.remove(current) || layout == Layout.RKE2)) {
      servers.add(0, current);
    }
    for (Address server : servers) {
      if (answers(server)) {
        current = server;
        return Optional.of(server);
      }
    }
    return Optional.empty();
  }

  private boolean answers(Address server) {
    try {
      installations.network().connect(machine.address(), server);
      return true;
    } catch (Unreachable away) {
      return false;
    }
  }

  private void look() {
    Instant now = installations.simulation().now();
    if (up || machine.power().paused() || now.isBefore(next)) {
      return;
    }
    next = now.plus(BETWEEN_TRIES);
    try {
      installations
          .at(machine.address(), configuration.server())
          .filter(this::admits)
          .filter(this::hasItsCertificates)
          .ifPresent(server -> begin(server, now));
    } catch (KubernetesClientException away) {
      // The next attempt follows.
    }
  }

  private boolean admits(Server server) {
    Token token = Token.parse(files.text(configuration.tokenFile()).orElse(""));
    String password = password();
    return server.refuses(token).isEmpty() && server.admits(machine.name().value(), password);
  }

  /** True if the server has kube-proxy's certificate, which it returns as it is. */
  private boolean hasItsCertificates(Server server) {
    return server.files().exists(layout.tls() + "client-kube-proxy.crt");
  }

  private void begin(Server server, Instant now) {
    installations.network().listen(balancer(), this);
    new Credentials(machine, installations.keys(), now)
        .makeNodes(
            server.files(), "https://127.0.0.1:" + balancer().port(), server.configuration().dns());
    node.start();
    up = true;
  }

  private Address balancer() {
    return new Address(machine.address(), layout == Layout.RKE2 ? 6443 : 6444);
  }

  /** The node password on the machine's disk; creates it if it is missing. */
  private String password() {
    return files
        .text(Layout.NODE_PASSWORD)
        .orElseGet(
            () -> {
              byte[] random = installations.simulation().random().bytes(PASSWORD_BYTES);
              String made = HexFormat.of().formatHex(random);
              files.write(Layout.NODE_PASSWORD, made.getBytes(StandardCharsets.US_ASCII));
              return made;
            });
  }
}
