package dev.firedrill.eks.simulated;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.firedrill.eks.AwsClients;
import dev.firedrill.ports.TimeSource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/**
 * Serves EKS, the subnets of EC2 and the nodes of Kubernetes on one loopback port. It accepts any
 * credentials.
 */
public final class SimulatedEks implements AutoCloseable {
  /** What happens to a request. */
  public enum RequestFault {
    NONE,
    /** The request has no effect, and the client may repeat it. */
    THROTTLED,
    /** The request has its effect, but the connection closes in the middle of the response. */
    DROPPED,
    /** The request has no effect, as with expired credentials. */
    DENIED
  }

  /**
   * An answered request.
   *
   * @param operation the name in EKS, or one with the prefix {@code ec2:} or {@code kubernetes:}
   * @param error the error code, or empty
   */
  public record Exchange(String operation, String path, String error, String response) {}

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Timers timers = new Timers();
  private final Supplier<Instant> clock;
  private final HttpServer server;
  private final EksRoutes routes;
  private volatile Function<String, RequestFault> faults = operation -> RequestFault.NONE;
  private volatile Consumer<Exchange> listener = exchange -> {};

  /**
   * Starts the server, without a cluster.
   *
   * @param port 0 for any free port
   * @param clock real or virtual time
   * @throws UncheckedIOException if the port is in use
   */
  public SimulatedEks(int port, Supplier<Instant> clock, Hazards hazards) {
    this.clock = clock;
    // Without this, each response waits 40 ms for the acknowledgement of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen on port " + port, e);
    }
    routes = new EksRoutes(timers, hazards, endpoint());
    server.createContext("/", this::serve);
    server.start();
  }

  /** The address for AWS clients and for the kubeconfig. */
  public URI endpoint() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** New clients for this endpoint. They do not read the credentials of the user. */
  public AwsClients aws(TimeSource time) {
    return new AwsClients(
        "us-east-1",
        endpoint(),
        StaticCredentialsProvider.create(AwsBasicCredentials.create("simulated", "simulated")),
        time);
  }

  /** A new Kubernetes client for this endpoint. */
  public KubernetesClient kubernetes() {
    return new KubernetesClientBuilder()
        .withConfig(
            new ConfigBuilder(Config.empty())
                .withMasterUrl(endpoint().toString())
                .withHttp2Disable(true)
                .withRequestRetryBackoffLimit(0)
                .build())
        .build();
  }

  /** From now on, the function chooses the fault of each request by its operation. */
  public void inject(Function<String, RequestFault> next) {
    faults = next;
  }

  /** From now on, passes each answered request to the listener. */
  public void onExchange(Consumer<Exchange> next) {
    listener = next;
  }

  private void serve(HttpExchange http) throws IOException {
    timers.advanceTo(clock.get());
    String path = http.getRequestURI().getPath();
    String operation = "";
    RequestFault fault = RequestFault.NONE;
    int status = 200;
    String error = "";
    Object answer;
    try {
      EksRoutes.Call call = call(http, path);
      EksRoutes.Route route = routes.find(http.getRequestMethod() + " " + path);
      operation = route.operation();
      fault = faults.apply(operation);
      answer =
          switch (fault) {
            case THROTTLED ->
                throw new ServiceError(429, "ThrottlingException", "too many requests");
            case DENIED ->
                throw new ServiceError(
                    403, "AccessDeniedException", "the credentials have expired");
            case NONE, DROPPED -> routes.answer(route, call);
          };
    } catch (ServiceError refused) {
      status = refused.status;
      error = refused.code;
      http.getResponseHeaders().add("x-amzn-ErrorType", error);
      answer =
          path.equals("/")
              ? "<Response><Errors><Error><Code>%s</Code><Message>%s</Message></Error></Errors></Response>"
                  .formatted(error, refused.getMessage())
              : Map.of("message", refused.getMessage());
    }
    String text = answer instanceof String xml ? xml : JSON.writeValueAsString(answer);
    listener.accept(new Exchange(operation, path, error, text));
    respond(http, status, text, fault == RequestFault.DROPPED);
  }

  private static void respond(HttpExchange http, int status, String text, boolean dropped)
      throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    http.getResponseHeaders()
        .add("Content-Type", text.startsWith("<") ? "text/xml" : "application/json");
    http.sendResponseHeaders(status, 0);
    http.getResponseBody().write(bytes, 0, dropped ? bytes.length / 2 : bytes.length);
    if (dropped) {
      http.getResponseBody().flush();
      throw new IOException("the server closes the connection of a handler that throws");
    }
    http.close();
  }

  private static EksRoutes.Call call(HttpExchange http, String path) throws IOException {
    String body = new String(http.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String query =
        path.equals("/") ? body : Objects.toString(http.getRequestURI().getRawQuery(), "");
    Map<String, String> parameters = new TreeMap<>();
    for (String pair : query.split("&")) {
      String[] parts = URLDecoder.decode(pair, StandardCharsets.UTF_8).split("=", 2);
      parameters.put(parts[0], parts[parts.length - 1]);
    }
    return new EksRoutes.Call(
        List.of(path.substring(1).split("/")),
        parameters,
        (ObjectNode) JSON.readTree(body.startsWith("{") ? body : "{}"));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
