package dev.firedrill.operations.upgrade;

import dev.firedrill.distribution.Certificates;
import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.backup.MachinePki;
import dev.firedrill.operations.cluster.NodeDns;
import dev.firedrill.operations.cluster.SystemDaemonSets;
import dev.firedrill.operations.cluster.SystemPods;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.KubeProxySync;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks that every node is Ready, has valid certificates, enough free disk space, and the pods of
 * the system's DaemonSets.
 */
final class NodePreflight {

  /** Enough time for the upgrade and for checks after it. */
  private static final Duration VALIDITY = Duration.ofDays(1);

  private static final int SOON_DAYS = 30;

  /** Space for the images and programs of a release and for a copy of the etcd data. */
  private static final long DISK_BYTES = 2L << 30;

  private static final Duration ADD_ONS = Duration.ofMinutes(1);

  /** After a restart of the API server, a kubelet can need 90 s to correct a mirror pod. */
  private static final Duration MIRROR_PODS = Duration.ofMinutes(2);

  private final OperationContext context;
  private final Checks checks;

  NodePreflight(OperationContext context, Checks checks) {
    this.context = context;
    this.checks = checks;
  }

  void check() {
    for (Machine machine : context.cluster().topology().machines()) {
      if (machine.role() != NodeRole.ETCD) {
        inService(machine);
        service(machine);
        restart(machine);
      }
      files(machine);
      certificates(machine);
      if (machine.role() == NodeRole.CONTROL_PLANE) {
        externalAuthorities(machine);
      }
      context
          .distribution()
          .upgrade()
          .growingFolders(context.shell(machine.name()))
          .forEach(folder -> disk(machine, folder));
    }
    if (addOns() && !context.cluster().isRehearsal()) {
      new NodeDns(context, checks).preflight();
    }
  }

  /** The upgrade waits for them after each control plane node. True if they are ready. */
  private boolean addOns() {
    Condition<Boolean> rolledOut =
        SystemDaemonSets.rolledOut(context.cluster().kubernetes().client());
    String observed = rolledOut.expected();
    try {
      context.await(rolledOut, ADD_ONS);
      context.await(
          SystemPods.ready(
              context.cluster().kubernetes().client(),
              pod -> !SystemPods.isEssential(pod.getMetadata(), pod.getSpec())),
          MIRROR_PODS);
      KubeProxySync.awaitReadable(context, ADD_ONS);
    } catch (WaitTimeout e) {
      observed =
          e.getMessage()
              + ". The upgrade waits for the control plane, DNS, kube-proxy, the pod network and pods with the priority system-node-critical: read their logs and repair them";
    }
    boolean ready = observed.equals(rolledOut.expected());
    checks.check("essential pods", "the cluster", ready, rolledOut.expected(), observed);
    return ready;
  }

  private void inService(Machine machine) {
    Optional<Node> node = NodeObjects.find(context.cluster().kubernetes().client(), machine.name());
    checks.check(
        "node in service",
        "node " + machine.name(),
        node.filter(NodeObjects::isReady)
            .filter(found -> !NodeObjects.isCordoned(found))
            .isPresent(),
        "Ready, not cordoned",
        NodeObjects.describe(node));
    node.map(Node::getStatus)
        .map(NodeStatus::getNodeInfo)
        .map(NodeSystemInfo::getContainerRuntimeVersion)
        .filter(runtime -> !runtime.isEmpty() && !runtime.startsWith("containerd://"))
        .ifPresent(
            runtime ->
                checks.check(
                    "container runtime",
                    "node " + machine.name(),
                    false,
                    "containerd",
                    runtime + ", with which Firedrill cannot load images or restore etcd"));
  }

  private void service(Machine machine) {
    context
        .distribution()
        .upgrade()
        .missingService(context.shell(machine.name()))
        .ifPresent(
            wanted ->
                checks.check(
                    "service", "node " + machine.name(), false, wanted, "no such service"));
  }

  /** The machines of a rehearsal have just started. */
  private void restart(Machine machine) {
    if (!context.cluster().isRehearsal()) {
      context
          .distribution()
          .upgrade()
          .restartConflicts(context.shell(machine.name()), machine.role())
          .forEach(found -> checks.conflict("next start", found.object(), found));
    }
  }

  private void files(Machine machine) {
    context
        .distribution()
        .upgrade()
        .missingFiles(context.shell(machine.name()), machine.role())
        .forEach(
            file ->
                checks.check(
                    "files that options name",
                    "node " + machine.name(),
                    false,
                    "the file %s, which the node needs after a restart; restore it, or remove the setting that names it"
                        .formatted(file),
                    "no such file"));
  }

  private void certificates(Machine machine) {
    Instant needed = context.now().plus(VALIDITY);
    NodeShell shell = context.shell(machine.name());
    Certificates certificates = context.distribution().certificates();
    List<NodeCertificate> inUse = certificates.inUse(shell, machine.role());
    inUse.forEach(certificate -> validity(machine, certificate, needed));
    endingSoon(machine, inUse, needed);
    if (machine.role() == NodeRole.CONTROL_PLANE) {
      for (UpgradeConflict found : certificates.changedByUpgrade(shell, inUse, context.now())) {
        checks.conflict(
            "certificates after the renewal", found.object() + " on node " + machine.name(), found);
      }
    }
  }

  private void endingSoon(Machine machine, List<NodeCertificate> inUse, Instant needed) {
    List<String> names =
        inUse.stream()
            .filter(each -> each.notAfter().isAfter(needed))
            .filter(each -> each.left(context.now()).toDays() < SOON_DAYS)
            .map(NodeCertificate::name)
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      checks.advise(
          "certificate validity",
          "node " + machine.name(),
          false,
          "at least %d days".formatted(SOON_DAYS),
          "within %d days, these certificates end: %s"
              .formatted(SOON_DAYS, String.join(", ", names)),
          "run \"firedrill certificates\" afterwards; an upgrade renews neither CAs nor your own files");
    }
  }

  /** Bundles often keep CAs that have expired and sign nothing. */
  private void validity(Machine machine, NodeCertificate certificate, Instant needed) {
    String check = "certificate validity";
    String object = certificate.file() + " on node " + machine.name();
    boolean valid = certificate.notAfter().isAfter(needed);
    String expected = "valid until after " + needed;
    String observed = certificate.subject() + " expires " + certificate.notAfter();
    if (!certificate.spare()) {
      checks.check(check, object, valid, expected, observed);
    } else if (!valid) {
      checks.advise(
          check,
          object,
          false,
          expected,
          observed,
          "renew it, or remove it from this bundle if it is unused");
    }
  }

  private void externalAuthorities(Machine machine) {
    List<String> keys =
        context.distribution().backup().keptElsewhere(context.shell(machine.name()));
    if (!keys.isEmpty()) {
      checks.advise(
          "renewal of certificates",
          "node " + machine.name(),
          false,
          "the keys of all CAs",
          "without %s, the upgrade does not renew the certificates of that CA"
              .formatted(String.join(", ", keys)),
          MachinePki.holders(context, machine.name()).missing(keys).isEmpty()
              ? "copy these keys from the other control plane nodes first"
              : "let your external CA renew them before they expire");
    }
  }

  private void disk(Machine machine, String folder) {
    CommandResult result =
        context
            .shell(machine.name())
            .run(Command.of("df", "--block-size=1", "--output=avail", folder));
    String[] lines = result.stdout().strip().split("\\s+");
    long available = result.succeeded() ? Long.parseLong(lines[lines.length - 1]) : 0;
    checks.check(
        "disk space",
        folder + " on node " + machine.name(),
        available >= DISK_BYTES,
        DISK_BYTES + " bytes free",
        available + " bytes free");
  }
}
