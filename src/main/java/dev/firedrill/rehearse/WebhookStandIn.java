package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.firedrill.backend.twin.TwinIdentity;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.review.ApiObject;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Answers in place of the webhooks of a cluster. It permits every request and changes nothing, but
 * answers only while the Service of the webhook has a ready pod.
 */
final class WebhookStandIn implements AutoCloseable {

  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;
  private static final int THREADS = 8;

  private final HttpsServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final String certificate;
  private final Set<String> services;
  private final Supplier<KubernetesClient> client;

  /**
   * Starts the server on the loopback address.
   *
   * @param services namespace and name of each Service of the cluster
   * @param client a client of the copy
   */
  WebhookStandIn(TwinIdentity identity, Set<String> services, Supplier<KubernetesClient> client) {
    this.services = services;
    this.client = client;
    this.certificate = Base64.getEncoder().encodeToString(identity.certificate());
    try {
      server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException("starting a server in place of the webhooks", e);
    }
    server.setHttpsConfigurator(new HttpsConfigurator(identity.tls()));
    server.createContext("/admission", exchange -> answer(exchange, true));
    server.createContext("/conversion", exchange -> answer(exchange, false));
    server.setExecutor(threads);
    server.start();
  }

  /** Lets every webhook of a configuration or definition call this server. */
  ApiObject redirected(ApiObject object) {
    ApiObject copy = object.copy();
    copy.json().path("webhooks").forEach(webhook -> redirect(webhook, "/admission"));
    redirect(copy.spec().path("conversion").path("webhook"), "/conversion");
    return copy;
  }

  private void redirect(JsonNode webhook, String kind) {
    if (webhook instanceof ObjectNode fields && fields.has("clientConfig")) {
      JsonNode service = fields.path("clientConfig").path("service");
      String path =
          service.isMissingNode()
              ? "/"
              : "/%s/%s"
                  .formatted(service.path("namespace").asText(), service.path("name").asText());
      fields
          .putObject("clientConfig")
          .put("url", "https://127.0.0.1:" + server.getAddress().getPort() + kind + path)
          .put("caBundle", certificate);
    }
  }

  private void answer(HttpExchange exchange, boolean admission) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String service = path.substring(path.indexOf('/', 1) + 1);
      ObjectNode review =
          (ObjectNode) ServedKinds.JSON.readTree(exchange.getRequestBody().readAllBytes());
      String problem = service.isEmpty() ? "" : problem(service, admission);
      if (!problem.isEmpty()) {
        send(exchange, UNAVAILABLE, problem.getBytes(StandardCharsets.UTF_8));
        return;
      }
      ObjectNode response = review.putObject("response");
      JsonNode request = review.remove("request");
      response.set("uid", request.path("uid"));
      if (admission) {
        response.put("allowed", true);
      } else {
        response.putObject("result").put("status", "Success");
        ArrayNode converted = response.putArray("convertedObjects");
        request
            .path("objects")
            .forEach(
                object ->
                    converted.add(
                        ((ObjectNode) object)
                            .put("apiVersion", request.path("desiredAPIVersion").asText())));
      }
      send(exchange, OK, ServedKinds.JSON.writeValueAsBytes(review));
    }
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }

  /** While objects are restored, a conversion needs only the Service: no pod is ready yet. */
  private String problem(String service, boolean admission) {
    if (!services.contains(service)) {
      return "there is no Service " + service;
    }
    return !admission || hasReadyPod(service) ? "" : "no pod of Service " + service + " is ready";
  }

  /** Asks for the pods themselves: those of the copy have no addresses, and no endpoints. */
  private boolean hasReadyPod(String service) {
    String[] parts = service.split("/");
    Service found = client.get().services().inNamespace(parts[0]).withName(parts[1]).get();
    Map<String, String> selector = found.getSpec().getSelector();
    // Other programs than pods answer for a Service without a selector.
    return selector == null
        || selector.isEmpty()
        || client.get().pods().inNamespace(parts[0]).withLabels(selector).list().getItems().stream()
            .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
            .anyMatch(Readiness::isPodReady);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
