package dev.firedrill.operations.certificates;

import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.model.Machine;
import dev.firedrill.operations.core.OperationContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * All certificates on all nodes at one moment, including those in kubeconfig files.
 *
 * @param at the moment
 * @param within certificates that expire within this time are alerts
 * @param entries the certificates, in the order of the nodes
 */
public record CertificateReport(Instant at, Duration within, List<Entry> entries) {

  private static final String METRIC = "firedrill_certificate_expiry_seconds";

  /** Copies the list. */
  public CertificateReport {
    entries = List.copyOf(entries);
  }

  /**
   * One certificate of one node.
   *
   * @param node the node
   * @param name the name in the distribution
   * @param file the file that contains it
   * @param subject the subject
   * @param issuer the issuer
   * @param notAfter the expiry date
   * @param daysLeft the whole days until then, rounded down; negative after the expiry
   * @param alert true if it expires too soon
   */
  public record Entry(
      String node,
      String name,
      String file,
      String subject,
      String issuer,
      Instant notAfter,
      long daysLeft,
      boolean alert) {}

  /** Reads every node; changes nothing. */
  public static CertificateReport of(OperationContext context, Duration within) {
    Instant now = context.now();
    List<Entry> entries = new ArrayList<>();
    for (Machine machine : context.cluster().topology().machines()) {
      for (NodeCertificate each :
          context
              .distribution()
              .certificates()
              .inUse(context.shell(machine.name()), machine.role())) {
        Duration left = each.left(now);
        entries.add(
            new Entry(
                machine.name().value(),
                each.name(),
                each.file(),
                each.subject(),
                each.issuer(),
                each.notAfter(),
                Math.floorDiv(left.toSeconds(), Duration.ofDays(1).toSeconds()),
                left.compareTo(within) < 0));
      }
    }
    return new CertificateReport(now, within, entries);
  }

  /** One message for each certificate file that a setting names and that does not exist. */
  public static List<String> missing(OperationContext context) {
    List<String> missing = new ArrayList<>();
    for (Machine machine : context.cluster().topology().machines()) {
      for (String file :
          context
              .distribution()
              .upgrade()
              .missingFiles(context.shell(machine.name()), machine.role())) {
        if (file.matches(".*\\.(crt|cert|pem)")) {
          missing.add(
              "node %s: a setting names %s, which does not exist; restore the file, or remove the setting"
                  .formatted(machine.name(), file));
        }
      }
    }
    return missing;
  }

  /** The certificates that expire too soon. */
  public List<Entry> alerts() {
    return entries.stream().filter(Entry::alert).toList();
  }

  /** The lines of a table. Certificates that share a name and a file also show their subjects. */
  public List<String> table() {
    String row =
        "%%-%ds  %%-%ds  %%9s  %%-%ds  %%s"
            .formatted(
                width("node", Entry::node),
                width("certificate", this::title),
                width("issuer", Entry::issuer));
    List<String> lines = new ArrayList<>();
    lines.add(row.formatted("node", "certificate", "days left", "issuer", "file"));
    for (Entry each : entries) {
      String file = each.file() + (each.alert() ? "  ALERT" : "");
      lines.add(row.formatted(each.node(), title(each), each.daysLeft(), each.issuer(), file));
    }
    return lines;
  }

  private int width(String heading, Function<Entry, String> column) {
    return entries.stream()
        .map(column)
        .mapToInt(String::length)
        .reduce(heading.length(), Math::max);
  }

  private String title(Entry entry) {
    boolean shared =
        entries.stream()
            .filter(each -> each.node().equals(entry.node()) && each.file().equals(entry.file()))
            .anyMatch(each -> each.name().equals(entry.name()) && !each.equals(entry));
    return shared ? "%s (%s)".formatted(entry.name(), entry.subject()) : entry.name();
  }

  /**
   * A text file for the node exporter of Prometheus: remaining seconds, negative after expiry. The
   * exporter refuses a repeated series, so of certificates with equal labels, the first to end
   * counts.
   */
  public String prometheus() {
    Map<String, Long> series = new LinkedHashMap<>();
    for (Entry each : entries) {
      series.merge(
          "%s{node=\"%s\",certificate=\"%s\",file=\"%s\",issuer=\"%s\"}"
              .formatted(
                  METRIC,
                  label(each.node()),
                  label(each.name()),
                  label(each.file()),
                  label(each.issuer())),
          Duration.between(at, each.notAfter()).toSeconds(),
          Math::min);
    }
    StringBuilder text = new StringBuilder();
    text.append("# HELP ").append(METRIC).append(" Time until a certificate expires.\n");
    text.append("# TYPE ").append(METRIC).append(" gauge\n");
    series.forEach((name, seconds) -> text.append(name).append(' ').append(seconds).append('\n'));
    return text.toString();
  }

  /** A duration in days, or in minutes if it is less than a day. */
  static String text(Duration length) {
    return length.abs().toDays() > 0 ? length.toDays() + " d" : length.toMinutes() + " min";
  }

  private static String label(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
