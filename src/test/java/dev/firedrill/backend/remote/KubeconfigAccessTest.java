package dev.firedrill.backend.remote;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.pki.Kubeconfig;
import dev.firedrill.model.NodeName;
import dev.firedrill.scenario.TopologyFile;
import dev.firedrill.testing.ScriptedShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KubeconfigAccessTest {

  private static final String ADMIN = "/etc/kubernetes/admin.conf";

  /**
   * The message of a parser quotes the unreadable line, and a wait reports the message of the last
   * cause.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "no kubeconfig",
        "users: [{user: {client-key-data: c2VjcmV0: c2VjcmV0}}]",
        "users: [{user: {client-key-data: c2VjcmV0",
        "users: {client-key-data: c2VjcmV0}",
      })
  void an_invalid_kubeconfig_is_reported_without_its_content(String content) {
    ScriptedShell shell = new ScriptedShell().having(ADMIN, content.getBytes(UTF_8));
    try (KubeconfigAccess access =
        new KubeconfigAccess(
            TopologyFile.read(Path.of("clusters/single.yaml")), node -> shell, ADMIN)) {
      assertThatThrownBy(access::client)
          .isInstanceOf(KubernetesClientException.class)
          .hasMessageContaining("kubeconfig " + ADMIN + " cannot be used")
          .hasNoCause();
    }
  }

  /** A run once failed because a refresh closed the client between two requests. */
  @Test
  void a_client_from_before_a_refresh_still_works() {
    ScriptedShell shell = withKubeconfig();
    KubeconfigAccess access =
        new KubeconfigAccess(
            TopologyFile.read(Path.of("clusters/single.yaml")), node -> shell, ADMIN);
    KubernetesClient before = access.client();

    access.refresh();
    access.refresh();

    assertThat(access.client()).isNotSameAs(before);
    assertThat(before.getHttpClient().isClosed()).isFalse();

    KubernetesClient last = access.client();
    access.refresh();
    access.refresh();

    assertThat(before.getHttpClient().isClosed()).isTrue();
    assertThat(last.getHttpClient().isClosed()).isFalse();

    access.close();

    assertThat(last.getHttpClient().isClosed()).isTrue();
  }

  private static String text(Object what) {
    return new String(TestAuthority.pem(what), US_ASCII);
  }

  @Test
  void the_port_of_an_api_server_is_read_from_its_node() {
    ScriptedShell shell = withKubeconfig();
    try (KubeconfigAccess access =
        new KubeconfigAccess(
            TopologyFile.read(Path.of("clusters/single.yaml")),
            node -> shell,
            new ClusterFiles(ADMIN, node -> List.of(), node -> 8443))) {
      assertThat(access.clientOf(new NodeName("cp-1")).getMasterUrl().getPort()).isEqualTo(8443);
    }
  }

  private static ScriptedShell withKubeconfig() {
    TestAuthority authority = new TestAuthority();
    KeyPair keys = TestAuthority.ec();
    String kubeconfig =
        new Kubeconfig(
                "one",
                "https://127.0.0.1:1",
                text(authority.certificate()),
                "admin",
                text(authority.issue("admin", keys)),
                text(keys),
                "")
            .yaml();
    return new ScriptedShell().having(ADMIN, kubeconfig.getBytes(UTF_8));
  }
}
