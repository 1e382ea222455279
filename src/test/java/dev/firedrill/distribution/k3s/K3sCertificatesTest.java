package dev.firedrill.distribution.k3s;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.model.NodeRole;
import dev.firedrill.testing.Authority;
import dev.firedrill.testing.ScriptedShell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class K3sCertificatesTest {

  private static final String TLS = "/var/lib/rancher/k3s/server/tls/";
  private static final String KUBELET = "/var/lib/rancher/k3s/agent/serving-kubelet.crt";
  private static final String SHOWN = "openssl s_client -noservername -connect 127.0.0.1:";
  private static final Duration YEAR = Duration.ofDays(365);

  private final Authority authority = new Authority("k3s-server-ca");
  private final K3sCertificates certificates = new K3sCertificates(Flavor.K3S);
  private final String ours = authority.issue("cp-1", "", YEAR).certificate();
  private final ScriptedShell server = server();

  @Test
  void the_serving_certificate_is_read_from_the_json_file_and_from_the_port() {
    server.answering(SHOWN + "6443", "CONNECTED\n" + authority.issue("k3s", "").certificate());
    assertThat(certificates.inUse(server, NodeRole.CONTROL_PLANE))
        .filteredOn(each -> List.of("dynamic-cert", "k3s as served").contains(each.name()))
        .extracting(NodeCertificate::file)
        .containsExactly(TLS + "dynamic-cert.json", "127.0.0.1:6443");
  }

  @Test
  void a_port_without_a_listener_has_no_certificate() {
    assertThat(certificates.inUse(server, NodeRole.CONTROL_PLANE))
        .noneMatch(each -> each.name().endsWith("as served"));
  }

  @Test
  void only_the_serving_certificate_of_k3s_is_renewed_automatically() {
    assertThat(certificates.places(server, NodeRole.CONTROL_PLANE))
        .filteredOn(place -> !place.canExpire())
        .extracting(CertificatePlace::name)
        .containsExactly("dynamic-cert");
  }

  @Test
  void renewing_an_agent_rotates_its_certificates_and_restarts_it() {
    ScriptedShell agent = new ScriptedShell().refusingOnly("systemctl is-enabled k3s");
    certificates.renewAgent(server, agent);
    assertThat(agent.lines())
        .containsSubsequence(
            "/usr/local/bin/k3s certificate rotate", "systemctl restart k3s-agent");
  }

  @Test
  void the_agent_of_a_server_is_renewed_with_the_server() {
    certificates.renewAgent(server, server);
    assertThat(server.lines()).noneMatch(line -> line.contains("rotate"));
  }

  @Test
  void starting_a_server_does_not_wait() {
    new K3sControlPlane(Flavor.K3S).resume(server);
    assertThat(server.lines()).containsSubsequence("systemctl start --no-block k3s");
  }

  @Test
  void a_server_restarted_after_the_rotation_is_up_to_date() {
    serving(ours);
    assertThat(new K3sControlPlane(Flavor.K3S).olderThanTheirCertificates(server)).isEmpty();
  }

  @Test
  void a_server_without_a_restart_after_the_rotation_is_outdated() {
    serving(ours);
    server.having(TLS + "dynamic-cert-regenerate", new byte[0]);
    assertThat(new K3sControlPlane(Flavor.K3S).olderThanTheirCertificates(server))
        .containsEntry("k3s-server", TLS + "dynamic-cert-regenerate");
  }

  @Test
  void a_server_with_a_missing_certificate_is_outdated() {
    serving(ours);
    server.run(RequiredCommand.remove(TLS + "client-scheduler.crt"));
    assertThat(new K3sControlPlane(Flavor.K3S).olderThanTheirCertificates(server).get("k3s-server"))
        .isEqualTo(TLS + "client-scheduler.crt was deleted");
  }

  @Test
  void a_server_whose_kubelet_serves_an_old_certificate_is_outdated() {
    serving(authority.issue("cp-1", "", YEAR.plusDays(1)).certificate());
    assertThat(new K3sControlPlane(Flavor.K3S).olderThanTheirCertificates(server))
        .containsEntry("k3s-server", KUBELET);
  }

  private void serving(String certificate) {
    server.answering(SHOWN + "10250", certificate);
  }

  private ScriptedShell server() {
    ScriptedShell shell = new ScriptedShell().having("/var/lib/rancher/k3s/agent", new byte[0]);
    for (CertificatePlace place :
        K3sPlaces.of(new K3sFiles(Flavor.K3S, "k3s", Flavor.K3S.data()), NodeRole.CONTROL_PLANE)) {
      shell.having(place.file(), content(place).getBytes(StandardCharsets.UTF_8));
    }
    return shell;
  }

  private String content(CertificatePlace place) {
    String inside = Base64.getEncoder().encodeToString(ours.getBytes(StandardCharsets.UTF_8));
    return switch (place.kind()) {
      case KUBECONFIG -> "users: [{user: {client-certificate-data: %s}}]".formatted(inside);
      case SELF_RENEWED -> "{\"data\":{\"tls.crt\":\"%s\"}}".formatted(inside);
      default -> ours;
    };
  }
}
