package dev.firedrill.backend.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecCredentialsTest {
  @Test
  void a_kubeconfig_of_eks_gets_its_token_from_a_program(@TempDir Path folder) throws IOException {
    Path token =
        Files.writeString(
            folder.resolve("token"),
            """
      {"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": {"token": "from-the-program"}}
      """);
    Config config =
        KubeconfigFile.read(
            Files.writeString(
                folder.resolve("config"),
                """
      apiVersion: v1
      kind: Config
      clusters: [{name: c, cluster: {server: "https://127.0.0.1:1"}}]
      users: [{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: cat, args: [%s]}}}]
      contexts: [{name: x, context: {cluster: c, user: u}}]
      current-context: x
      """
                    .formatted(token)),
            null);
    assertThat(config.getAutoOAuthToken()).isEqualTo("from-the-program");
  }
}
