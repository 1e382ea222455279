package dev.firedrill.run.phase;

import dev.firedrill.history.AuditFailed;
import dev.firedrill.history.StateSeen;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.NewestBackup;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.certificates.PublishedCaTrust;
import dev.firedrill.operations.cluster.StoredSecrets;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.NodeClocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads what can be wrong although the cluster works: certificates that expire soon, programs that
 * still use or trust the certificates from before a renewal, clocks, and an outdated backup.
 */
final class StateAudit {

  /** Guides recommend a renewal at least this long before the expiry. */
  private static final Duration CERTIFICATE_LEFT = Duration.ofDays(30);

  /** The clock of the machine with Firedrill may be a little wrong too. */
  private static final Duration COMMON_LIMIT = Duration.ofMinutes(1);

  private final OperationContext context;

  StateAudit(OperationContext context) {
    this.context = context;
  }

  /** Records the state of each object. If a node does not answer, records only a failed check. */
  void run() {
    try {
      certificates();
      etcdVersions();
      publishedAuthority();
      clocks();
      newestBackup();
      secrets();
    } catch (RuntimeException unread) {
      context
          .recorder()
          .record(
              new AuditFailed(
                  context.now(),
                  "certificates, clocks and backups",
                  String.valueOf(unread.getMessage())));
    }
  }

  private void certificates() {
    for (CertificateReport.Entry each : CertificateReport.of(context, CERTIFICATE_LEFT).entries()) {
      seen(
          "the certificate %s (%s) on node %s".formatted(each.name(), each.file(), each.node()),
          !each.alert(),
          (each.daysLeft() < 0
                  ? "expired %d d ago".formatted(-each.daysLeft())
                  : "expires in %d d".formatted(each.daysLeft()))
              + (each.alert() ? renewal(each) : ""));
    }
    for (NodeName node : context.cluster().topology().controlPlaneMachines()) {
      Map<String, String> older =
          context.distribution().controlPlane().olderThanTheirCertificates(context.shell(node));
      for (String part :
          context.distribution().controlPlane().parts(context.cluster().topology(), node)) {
        seen(
            part + " on node " + node,
            !older.containsKey(part),
            older.containsKey(part)
                ? "started before " + older.get(part) + " was renewed; add restart-static-pods"
                : "uses its present certificates");
      }
    }
  }

  /** etcd supports members with different minor versions only during an upgrade. */
  private void etcdVersions() {
    if (context.cluster().topology().etcdNodes().size() < 2) {
      return;
    }
    Map<String, List<String>> nodes = new TreeMap<>();
    for (NodeName node : context.cluster().topology().etcdNodes()) {
      Version version = Version.parse(context.cluster().etcd().status(node).version());
      nodes
          .computeIfAbsent(version.major() + "." + version.minor(), any -> new ArrayList<>())
          .add(node.value());
    }
    seen(
        "the etcd members",
        nodes.size() == 1,
        nodes.size() == 1
            ? "have the same minor version"
            : "have different minor versions: %s; upgrade all of them".formatted(nodes));
  }

  /**
   * The limit, and the step that renews the certificate. No step renews the files of the operator.
   */
  private String renewal(CertificateReport.Entry late) {
    NodeName node = new NodeName(late.node());
    NodeRole role = context.cluster().topology().machine(node).role();
    String step =
        context.distribution().certificates().places(context.shell(node), role).stream()
            .filter(place -> place.name().equals(late.name()))
            .findFirst()
            .map(
                place ->
                    switch (place.kind()) {
                      case AUTHORITY -> "renew-authorities";
                      case AGENT_CLIENT, AGENT_SERVING -> "renew-kubelet-certificate";
                      case LEAF, KUBECONFIG, SELF_RENEWED -> "renew-certificates";
                    })
            .orElse("");
    return "; at least %d d are required%s"
        .formatted(
            CERTIFICATE_LEFT.toDays(),
            step.isEmpty() || context.distribution().notApplicable().containsKey(step)
                ? ""
                : ", and the step %s renews it".formatted(step));
  }

  /** What pods and joining machines trust. */
  private void publishedAuthority() {
    Checks checks = new Checks(context);
    PublishedCaTrust.check(context, checks);
    List<String> failed = checks.failed();
    seen(
        "the CA certificate that pods and joining machines trust",
        failed.isEmpty(),
        failed.isEmpty() ? "is that of the control plane" : String.join("; ", failed));
  }

  /**
   * An API server without the key can read no encrypted Secret, and writes new ones as plain text.
   */
  private void secrets() {
    List<NodeName> without = StoredSecrets.withoutConfiguration(context);
    boolean someHaveOne = without.size() < context.cluster().topology().controlPlanes().size();
    if ((!someHaveOne || StoredSecrets.isSwitchedOff(context))
        && StoredSecrets.encrypted(context) == 0) {
      return;
    }
    boolean encrypted = !someHaveOne || StoredSecrets.allEncrypted(context);
    seen(
        "the Secrets in etcd",
        encrypted,
        encrypted ? "are encrypted" : "are partly plain text; run encrypt-secrets again");
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      boolean configured = !without.contains(node);
      seen(
          "the encryption of Secrets by the API server on node " + node,
          configured,
          configured
              ? "is configured"
              : "is not configured, so it cannot read the encrypted Secrets");
    }
  }

  /** A backup from before a renewal or an encryption cannot restore the cluster any more. */
  private void newestBackup() {
    List<String> problems = NewestBackup.problems(context);
    seen(
        "the newest backup",
        problems.isEmpty(),
        problems.isEmpty()
            ? "has the keys that the cluster uses now"
            : String.join("; ", problems));
  }

  private void clocks() {
    NodeClocks clocks = NodeClocks.of(context, context.cluster().topology().machineNames());
    Duration common = clocks.common(context);
    seen(
        "the common time of the control plane nodes",
        common.abs().compareTo(COMMON_LIMIT) <= 0,
        "differs by %d s from the clock of Firedrill".formatted(common.toSeconds()));
    clocks
        .differences(context)
        .forEach(
            (node, off) ->
                seen("the clock of node " + node, off.mayBeWithin(NodeClocks.LIMIT), "" + off));
  }

  private void seen(String object, boolean sound, String state) {
    context.recorder().record(new StateSeen(context.now(), object, sound, state));
  }
}
