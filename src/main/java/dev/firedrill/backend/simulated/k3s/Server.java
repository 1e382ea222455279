package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.api.ApiServer;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.kernel.Recurring;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.network.Address;
import dev.firedrill.backend.simulated.network.Listener;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code k3s server} or {@code rke2 server}: runs etcd, the API server, the controller manager, the
 * scheduler and the node components. Notifies systemd when its API is ready.
 */
final class Server implements Role {

  private static final Duration LOOK = Duration.ofMillis(250);
  private static final Duration SHORTEST_START = Duration.ofMillis(1200);
  private static final Duration LONGEST_START = Duration.ofMillis(2600);
  private static final Duration BETWEEN_JOINS = Duration.ofSeconds(1);
  private static final int SECRET_BYTES = 16;

  private final K3sInstallations installations;
  private final Machine machine;
  private final Layout layout;
  private final Files files;
  private final Node node;
  private final Consumer<String> ended;
  private final ServerComponents components;
  private final Configuration configuration;
  private final Member member;

  private @Nullable ClusterObjects objects;
  private @Nullable Recurring looking;
  private Instant next = Instant.MIN;
  private Stage stage = Stage.CREDENTIALS;

  private enum Stage {
    CREDENTIALS,
    JOINING,
    ETCD,
    API,
    UP
  }

  Server(K3sInstallations installations, Machine machine, Node node, Consumer<String> ended) {
    this.installations = installations;
    this.machine = machine;
    this.layout = Layout.of(machine);
    this.files = machine.files();
    this.node = node;
    this.ended = ended;
    this.components =
        layout == Layout.RKE2
            ? new Supervisor(installations, machine, node)
            : new EmbeddedComponents(installations, machine, ended);
    this.configuration = Configuration.read(files, layout.config());
    boolean sqlite =
        layout == Layout.K3S
            && !configuration.clusterInit()
            && configuration.server().isEmpty()
            && !Member.isInitialised(machine);
    this.member = new Member(installations, machine, sqlite, components);
  }

  @Override
  public void start() {
    Simulation simulation = installations.simulation();
    next = simulation.now().plus(simulation.random().between(SHORTEST_START, LONGEST_START));
    installations.begun(this);
    looking = simulation.every(LOOK, "k3s server " + machine.name(), this::look);
  }

  @Override
  public void end() {
    installations.ended(this);
    if (looking != null) {
      looking.close();
    }
    node.end();
    components.end();
    if (objects != null) {
      objects.close();
    }
    member.end();
  }

  @Override
  public boolean isUp() {
    return stage == Stage.UP;
  }

  /** True if machines join this server at that listener. */
  boolean serves(Listener listener) {
    return components.serves(listener);
  }

  /** The address of its API. */
  Address address() {
    return new Address(machine.address(), ApiServer.PORT);
  }

  /** The server's disk, with the CAs that sign certificates for joining machines. */
  Files files() {
    return files;
  }

  /** The server's configuration. */
  Configuration configuration() {
    return configuration;
  }

  /** The server's etcd member; empty before its start. */
  Optional<EtcdMember> etcd() {
    return member.etcd();
  }

  /**
   * True if a machine may use that node name.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API gives no answer
   */
  boolean admits(String name, String password) {
    return objects != null && objects.isSameNode(name, password);
  }

  /** The reason why a machine with that token may not join; empty if it may. */
  Optional<String> refuses(Token token) {
    Token own = token();
    String digest = Token.digest(files.text(layout.tls() + "server-ca.crt").orElse(""));
    if (!token.authority().isEmpty() && !token.authority().equals(digest)) {
      return Optional.of(
          "failed to validate token: token CA hash does not match the Cluster CA certificate hash:"
              + " %s != %s".formatted(token.authority(), digest));
    }
    return token.secret().equals(own.secret())
        ? Optional.empty()
        : Optional.of("failed to validate token: not authorized");
  }

  private Token token() {
    return Token.parse(files.text(layout.token()).orElse(""));
  }

  private void look() {
    Instant now = installations.simulation().now();
    if (machine.power().paused() || now.isBefore(next)) {
      return;
    }
    try {
      switch (stage) {
        case CREDENTIALS -> begin(now);
        case JOINING -> join(now);
        case ETCD -> startApi();
        case API -> startOthers();
        default -> Objects.requireNonNull(objects).reconcile(configuration);
      }
    } catch (StartFailed failed) {
      ended.accept(failed.getMessage());
    }
  }

  private void begin(Instant now) {
    if (files.exists(layout.tombstone())) {
      files.delete(layout.etcd());
    }
    boolean initialised = Member.isInitialised(machine);
    boolean joins = !configuration.server().isEmpty() && !initialised;
    Credentials credentials = new Credentials(machine, installations.keys(), now);
    Token given = given();
    if (joins) {
      Server other = other();
      other.refuses(given).ifPresent(Server::fail);
      credentials.take(new Credentials(other.machine, installations.keys(), now).shared());
    }
    credentials.makeAuthorities();
    Token token = given.of(credentials.apiAuthority());
    files.write(layout.token(), token.text());
    files.write(layout.agentToken(), token.text());
    credentials.makeServers(configuration);
    credentials.makeNodes(files, "https://127.0.0.1:6443", configuration.dns());
    if (joins) {
      stage = Stage.JOINING;
      return;
    }
    if (initialised) {
      member.resume();
    } else {
      member.bootstrap();
    }
    stage = Stage.ETCD;
  }

  /** The configured or stored token, or a new one. */
  private Token given() {
    String file = configuration.tokenFile().isEmpty() ? layout.token() : configuration.tokenFile();
    Optional<String> text = files.text(file);
    if (text.isEmpty() && !configuration.tokenFile().isEmpty()) {
      throw new StartFailed("open " + file + ": no such file or directory");
    }
    return text.map(Token::parse)
        .orElseGet(
            () ->
                new Token(
                    "",
                    HexFormat.of()
                        .formatHex(installations.simulation().random().bytes(SECRET_BYTES))));
  }

  private static void fail(String why) {
    throw new StartFailed("starting kubernetes: preparing server: " + why);
  }

  private Server other() {
    return installations
        .at(machine.address(), configuration.server())
        .orElseThrow(
            () ->
                new StartFailed(
                    "starting kubernetes: preparing server: failed to get CA certs: Get"
                        + " \"%s/cacerts\": connection refused".formatted(configuration.server())));
  }

  private void join(Instant now) {
    next = now.plus(BETWEEN_JOINS);
    Optional<EtcdMember> others = other().etcd();
    if (others.isPresent() && member.join(others.get())) {
      stage = Stage.ETCD;
    }
  }

  private void startApi() {
    if (!member.isHealthy()
        || !member.keep(token(), new Credentials(machine, installations.keys(), next).shared())) {
      return;
    }
    files.delete(layout.resetFlag());
    stage = Stage.API;
    components.startApiServer(
        Stream.concat(
                Stream.of(
                    "kube-apiserver",
                    "--service-cluster-ip-range=" + configuration.serviceSubnet()),
                member.clientFlags().stream())
            .toList());
  }

  private void startOthers() {
    if (!components.isApiReady()) {
      return;
    }
    components.startControllers(
        List.of(
            "kube-controller-manager",
            "--cluster-cidr=" + configuration.podSubnet(),
            member.election()),
        List.of("kube-scheduler", member.election()));
    objects = ClusterObjects.of(installations, machine);
    node.start();
    stage = Stage.UP;
  }
}
