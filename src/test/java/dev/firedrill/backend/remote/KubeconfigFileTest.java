package dev.firedrill.backend.remote;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigFileTest {
  private static final String KUBECONFIG =
      """
      clusters: [{name: a, cluster: {server: "http://127.0.0.1:%d"}}]
      users: [{name: a, user: {exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: cat, args: ["%s"]}}}]
      contexts: [{name: a, context: {cluster: a, user: a}}]
      current-context: a
      """;
  private static final String CREDENTIAL =
      """
      {"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": {"token": "%s"}}
      """;

  /** A token of EKS expires after 15 minutes, long before an upgrade ends. */
  @Test
  void the_exec_command_gives_the_token_and_renews_it(@TempDir Path folder) throws IOException {
    Path credential =
        Files.writeString(folder.resolve("credential"), CREDENTIAL.formatted("first"));
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        http -> {
          String valid = "Bearer " + http.getRequestURI().getPath().substring(1);
          http.sendResponseHeaders(
              valid.equals(http.getRequestHeaders().getFirst("Authorization")) ? 200 : 401, 0);
          http.getResponseBody().write('1');
          http.close();
        });
    server.start();
    Path file =
        Files.writeString(
            folder.resolve("config"),
            KUBECONFIG.formatted(server.getAddress().getPort(), credential));
    try (KubernetesClient client =
        new KubernetesClientBuilder().withConfig(KubeconfigFile.read(file, null)).build()) {
      assertThat(client.raw("/first")).isEqualTo("1");
      Files.writeString(credential, CREDENTIAL.formatted("second"));
      assertThat(client.raw("/second")).isEqualTo("1");
    } finally {
      server.stop(0);
    }
  }
}
