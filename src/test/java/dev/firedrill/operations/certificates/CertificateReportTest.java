package dev.firedrill.operations.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateReportTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static CertificateReport.Entry entry(String name, Duration left, boolean alert) {
    return new CertificateReport.Entry(
        "cp-1",
        name,
        "/etc/kubernetes/" + name,
        "CN=\"odd\"",
        "CN=kubernetes",
        NOW.plus(left),
        left.toDays(),
        alert);
  }

  @Test
  void only_certificates_that_expire_too_soon_are_alerts() {
    CertificateReport report =
        new CertificateReport(
            NOW,
            Duration.ofDays(30),
            List.of(
                entry("ca", Duration.ofDays(3650), false),
                entry("apiserver", Duration.ofDays(29), true)));
    assertThat(report.alerts())
        .extracting(CertificateReport.Entry::name)
        .containsExactly("apiserver");
  }

  @Test
  void metrics_contain_the_remaining_seconds_also_after_the_expiry() {
    CertificateReport report =
        new CertificateReport(
            NOW, Duration.ofDays(30), List.of(entry("admin.conf", Duration.ofHours(-1), true)));
    assertThat(report.prometheus())
        .isEqualTo(
            """
            # HELP firedrill_certificate_expiry_seconds Time until a certificate expires.
            # TYPE firedrill_certificate_expiry_seconds gauge
            firedrill_certificate_expiry_seconds{node="cp-1",certificate="admin.conf",\
            file="/etc/kubernetes/admin.conf",issuer="CN=kubernetes"} -3600
            """);
  }

  @Test
  void a_chain_has_a_row_for_each_subject_and_no_repeated_metric() {
    CertificateReport report =
        new CertificateReport(
            NOW, Duration.ofDays(30), List.of(ofChain("CN=root", 900), ofChain("CN=middle", 1)));
    assertThat(report.table())
        .containsExactly(
            "node              certificate     days left  issuer   file",
            "cp-1.example.org  ca (CN=root)          900  CN=root  /ca.crt",
            "cp-1.example.org  ca (CN=middle)          1  CN=root  /ca.crt  ALERT");
    assertThat(report.prometheus()).containsOnlyOnce("{").endsWith(" 86400\n");
  }

  private static CertificateReport.Entry ofChain(String subject, int days) {
    Instant end = NOW.plus(Duration.ofDays(days));
    return new CertificateReport.Entry(
        "cp-1.example.org", "ca", "/ca.crt", subject, "CN=root", end, days, days < 30);
  }
}
