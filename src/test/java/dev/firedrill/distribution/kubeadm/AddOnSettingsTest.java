package dev.firedrill.distribution.kubeadm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class AddOnSettingsTest {
  private static final String DNS =
      """
      {"apiVersion": "apps/v1", "kind": "Deployment",
       "metadata": {"name": "coredns", "namespace": "kube-system", "resourceVersion": "%d",
         "managedFields": [{"manager": "kubectl-edit", "fieldsV1": {"f:spec": {"f:minReadySeconds": {}}}}]},
       "spec": {"minReadySeconds": %d}}
      """;

  @Test
  void settings_are_applied_again_after_a_conflict_with_the_rollout() throws IOException {
    List<String> updates = new CopyOnWriteArrayList<>();
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        http -> {
          boolean update = http.getRequestMethod().equals("PUT");
          if (update) {
            updates.add(new String(http.getRequestBody().readAllBytes(), UTF_8));
          }
          http.sendResponseHeaders(update && updates.size() == 1 ? 409 : 200, 0);
          http.getResponseBody().write(DNS.formatted(10 + updates.size(), 0).getBytes(UTF_8));
          http.close();
        });
    server.start();
    Config config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort());
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
      AddOnSettings.restore(client, new ObjectMapper().readTree(DNS.formatted(1, 7)));
    } finally {
      server.stop(0);
    }
    assertThat(updates).hasSize(2);
    assertThat(updates.get(1)).contains("\"resourceVersion\":\"11\"", "\"minReadySeconds\":7");
  }
}
