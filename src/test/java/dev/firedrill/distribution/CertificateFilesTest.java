package dev.firedrill.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.pki.Authority;
import dev.firedrill.backend.simulated.pki.IssuedCertificate;
import dev.firedrill.backend.simulated.pki.Keys;
import dev.firedrill.backend.simulated.pki.Subject;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.testing.ScriptedShell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateFilesTest {

  private static final String FILE = "/etc/kubernetes/file";

  private final ScriptedShell node = new ScriptedShell();

  private void unreadable(Kind kind, String content) {
    node.having(FILE, content.getBytes(UTF_8));
    assertThatThrownBy(
            () -> CertificateFiles.read(node, new CertificatePlace("one", FILE, "", kind)))
        .isInstanceOf(UnexpectedContent.class)
        .hasNoCause()
        .hasMessageContaining("on node cp-1, " + FILE + ": expected readable certificates")
        .hasMessageNotContaining("c2VjcmV0");
  }

  @Test
  void a_missing_file_contains_no_certificates() {
    assertThat(CertificateFiles.read(node, new CertificatePlace("one", FILE, "", Kind.LEAF)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN CERTIFICATE-----\nMIIB",
        "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n",
        "-----BEGIN CERTIFICATE-----\n%\n-----END CERTIFICATE-----\n"
      })
  void a_truncated_certificate_fails_the_step(String content) {
    unreadable(Kind.LEAF, content);
    unreadable(Kind.AUTHORITY, content);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "users: [{user: {client-certificate-data: '%', client-key-data: c2VjcmV0}}]",
        "users: [{user: {client-key-data: c2VjcmV0",
      })
  void the_message_about_an_unreadable_kubeconfig_does_not_quote_it(String content) {
    unreadable(Kind.KUBECONFIG, content);
  }

  @Test
  void a_truncated_certificate_from_a_port_fails_the_step() {
    assertThatThrownBy(
            () ->
                CertificateFiles.printed(
                    node,
                    new CertificatePlace("served", "127.0.0.1:6443", "", Kind.LEAF),
                    "-----BEGIN CERTIFICATE-----\nMIIB"))
        .isInstanceOf(UnexpectedContent.class)
        .hasMessageContaining("127.0.0.1:6443");
  }

  @Test
  void the_chain_of_a_leaf_is_listed_without_its_root_and_without_known_cas() {
    Keys keys = new Keys(new Simulation(7));
    Authority root = Authority.create(keys, "root", Instant.EPOCH, Authority.AUTHORITY_VALIDITY);
    IssuedCertificate middle =
        root.issue(keys, Subject.client("middle"), Instant.EPOCH, Duration.ofDays(12));
    String leaf =
        Authority.parse(middle.certificatePem().getBytes(UTF_8), middle.keyPem().getBytes(UTF_8))
            .issue(keys, Subject.client("leaf"), Instant.EPOCH, Authority.LEAF_VALIDITY)
            .certificatePem();
    node.having(
        FILE, (leaf + root.asIssued().certificatePem() + middle.certificatePem()).getBytes(UTF_8));
    node.having("/ca.crt", middle.certificatePem().getBytes(UTF_8));
    CertificatePlace place = new CertificatePlace("one", FILE, "/ca", Kind.LEAF);
    CertificatePlace ca = new CertificatePlace("ca", "/ca.crt", "/ca", Kind.AUTHORITY);
    assertThat(CertificateFiles.inUse(node, List.of(place), List.of()))
        .noneMatch(NodeCertificate::spare)
        .extracting(each -> each.name() + " " + each.subject())
        .containsExactly("one CN=leaf", "chain of one CN=middle");
    assertThat(CertificateFiles.inUse(node, List.of(place, ca), List.of()))
        .extracting(NodeCertificate::name)
        .containsExactly("one", "ca");
    assertThat(CertificateFiles.inUse(node, List.of(), List.of(place))).hasSize(3);
  }
}
