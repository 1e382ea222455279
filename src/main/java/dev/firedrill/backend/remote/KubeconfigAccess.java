package dev.firedrill.backend.remote;

import dev.firedrill.model.HostPort;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.KubernetesAccess;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.NodeUnreachable;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Access to the Kubernetes API with the administrator's kubeconfig. The first call for a client
 * reads the kubeconfig from the first control plane node that returns it. Clients trust the CA of
 * the kubeconfig. The certificate that kubeadm issues to an API server contains the node's own
 * address. Clients do not retry a request; the caller decides about retries.
 *
 * <p>If no control plane node returns a usable kubeconfig, the methods that return a client throw
 * {@link KubernetesClientException}, as for an API that does not answer.
 */
public final class KubeconfigAccess implements KubernetesAccess, AutoCloseable {

  private static final Duration CONNECT = Duration.ofSeconds(2);
  private static final Duration REQUEST = Duration.ofSeconds(10);

  /**
   * A caller uses a client for seconds, and waits between two refreshes. Older clients are
   * therefore idle.
   */
  private static final int GENERATIONS_LEFT_OPEN = 3;

  private final Topology topology;
  private final ControlPlaneFiles files;
  private final String path;
  private final Map<String, KubernetesClient> clients = new HashMap<>();

  /** The clients from before a refresh, the oldest first. Other threads may still use them. */
  private final Deque<List<KubernetesClient>> earlier = new ArrayDeque<>();

  private final @Nullable KubeconfigCopy copy;
  private final Map<NodeName, Integer> ports = new ConcurrentHashMap<>();
  private ToIntFunction<NodeName> portOn = node -> Topology.API_PORT;
  private @Nullable Config credentials;
  private boolean refreshed;

  /**
   * Does not read the kubeconfig yet.
   *
   * @param shells the shell of each control plane node
   * @param path the path of the kubeconfig on a control plane node
   */
  public KubeconfigAccess(Topology topology, Function<NodeName, NodeShell> shells, String path) {
    this(topology, shells, path, null);
  }

  /** For an existing cluster: reads the port of each API server once, when it is needed. */
  public KubeconfigAccess(
      Topology topology, Function<NodeName, NodeShell> shells, ClusterFiles where) {
    this(topology, shells, where.adminKubeconfig());
    portOn = node -> where.apiPort().applyAsInt(shells.apply(node));
  }

  /**
   * Does not read the kubeconfig yet.
   *
   * @param shells the shell of each control plane node
   * @param path the path of the kubeconfig on a control plane node
   * @param copy stores the kubeconfig after each read. If no control plane node returns the file,
   *     clients use the copy, until {@link #refresh} requests a new read.
   */
  public KubeconfigAccess(
      Topology topology,
      Function<NodeName, NodeShell> shells,
      String path,
      @Nullable KubeconfigCopy copy) {
    this.topology = topology;
    this.files = new ControlPlaneFiles(topology.controlPlanes(), shells);
    this.path = path;
    this.copy = copy;
  }

  @Override
  public KubernetesClient client() {
    return clientAt("https://" + topology.controlPlaneEndpoint());
  }

  @Override
  public KubernetesClient clientOf(NodeName controlPlane) {
    String address = topology.machine(controlPlane).address();
    try {
      // Not computeIfAbsent: a machine that does not answer must not block the other nodes.
      if (!ports.containsKey(controlPlane)) {
        ports.put(controlPlane, portOn.applyAsInt(controlPlane));
      }
    } catch (NodeUnreachable | CommandTimedOut e) {
      throw new KubernetesClientException(
          "cannot read the port of the API server: " + e.getMessage(), e);
    }
    return clientAt(HostPort.https(address, ports.get(controlPlane)));
  }

  /**
   * The administrator's certificate and the API's CA, for other kinds of clients.
   *
   * @throws KubernetesClientException if no control plane node returns a usable kubeconfig
   */
  public synchronized ClientTls tls() {
    Config config = credentials();
    try {
      return ClientTls.parse(
          decode(config.getCaCertData()),
          decode(config.getClientCertData()),
          decode(config.getClientKeyData()));
    } catch (IllegalArgumentException e) {
      throw new KubernetesClientException("kubeconfig " + path + ": " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void refresh() {
    forget();
    refreshed = true;
    while (earlier.size() > GENERATIONS_LEFT_OPEN) {
      earlier.remove().forEach(KubernetesClient::close);
    }
  }

  /** Closes the clients. */
  @Override
  public synchronized void close() {
    forget();
    earlier.forEach(generation -> generation.forEach(KubernetesClient::close));
    earlier.clear();
  }

  private void forget() {
    earlier.add(List.copyOf(clients.values()));
    clients.clear();
    credentials = null;
  }

  private synchronized KubernetesClient clientAt(String url) {
    return Optional.ofNullable(clients.get(url))
        .orElseGet(
            () -> {
              KubernetesClient client = connect(url, credentials());
              clients.put(url, client);
              return client;
            });
  }

  private Config credentials() {
    Config known = credentials;
    if (known == null) {
      known = read();
      credentials = known;
    }
    return known;
  }

  private Config read() {
    try {
      byte[] kubeconfig = given();
      Config config = parsed(new String(kubeconfig, StandardCharsets.UTF_8));
      if (config.getCaCertData() == null
          || config.getClientCertData() == null
          || config.getClientKeyData() == null) {
        throw new KubernetesClientException(
            "kubeconfig "
                + path
                + " cannot be used: expected the CA, a client certificate and its key"
                + " inline");
      }
      return config;
    } catch (ControlPlaneFiles.NotGiven e) {
      throw new KubernetesClientException(
          "cannot reach the API as administrator: " + e.getMessage(), e);
    }
  }

  /** Catches every exception of the parser and drops its message, which may quote a private key. */
  private Config parsed(String kubeconfig) {
    try {
      return Config.fromKubeconfig(kubeconfig);
    } catch (RuntimeException e) {
      throw new KubernetesClientException(
          "kubeconfig " + path + " cannot be used: it is not a kubeconfig");
    }
  }

  private byte[] given() throws ControlPlaneFiles.NotGiven {
    try {
      byte[] kubeconfig = files.read(path, shell -> List.of(path)).get(0);
      if (copy != null) {
        copy.keep(kubeconfig);
      }
      return kubeconfig;
    } catch (ControlPlaneFiles.NotGiven e) {
      Optional<byte[]> kept = copy == null || refreshed ? Optional.empty() : copy.kept();
      return kept.orElseThrow(() -> e);
    }
  }

  private static KubernetesClient connect(String url, Config credentials) {
    Config config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(url)
            .withCaCertData(credentials.getCaCertData())
            .withClientCertData(credentials.getClientCertData())
            .withClientKeyData(credentials.getClientKeyData())
            .withClientKeyAlgo(credentials.getClientKeyAlgo())
            .withConnectionTimeout((int) CONNECT.toMillis())
            .withRequestTimeout((int) REQUEST.toMillis())
            .withRequestRetryBackoffLimit(0)
            .build();
    return new KubernetesClientBuilder().withConfig(config).build();
  }

  private static byte[] decode(String base64) {
    return Base64.getDecoder().decode(base64);
  }
}
