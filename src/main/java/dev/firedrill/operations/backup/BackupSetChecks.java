package dev.firedrill.operations.backup;

import dev.firedrill.backup.BackupPart;
import dev.firedrill.backup.BackupSet;
import dev.firedrill.backup.BackupUnusable;
import dev.firedrill.backup.SetEntry;
import dev.firedrill.backup.SetManifest;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Sha256;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.WorkingControlPlane;
import dev.firedrill.ports.BackupStoreFailed;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.NodeUnreachable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a backup set with its manifest: missing, altered and unknown files. */
final class BackupSetChecks {

  private static final String SET = "the backup set";

  private final OperationContext context;
  private final Checks checks;
  private final SetManifest set;

  BackupSetChecks(OperationContext context, Checks checks, SetManifest set) {
    this.context = context;
    this.checks = checks;
    this.set = set;
  }

  /** Runs all checks except those of the snapshot of etcd. */
  void run() {
    set.entries().stream().filter(each -> each.part() != BackupPart.ETCD).forEach(this::file);
    extraFiles();
    sameCluster();
    if (!set.of(BackupPart.PKI).isEmpty()) {
      identity();
    }
    set.of(BackupPart.CONFIGURATION).stream()
        .map(SetEntry::node)
        .distinct()
        .forEach(node -> configuration(new NodeName(node)));
  }

  /** Checks that the set contains every part, and the configuration of every control plane node. */
  void complete() {
    List<String> missing = new ArrayList<>();
    Stream.of(BackupPart.values())
        .filter(part -> set.of(part).isEmpty())
        .forEach(part -> missing.add(part.word()));
    context.cluster().topology().controlPlaneMachines().stream()
        .filter(node -> configurationOf(node).findAny().isEmpty())
        .forEach(node -> missing.add("configuration of node " + node));
    checks.check(
        "parts",
        SET,
        missing.isEmpty(),
        "etcd, PKI and the configuration of every control plane node",
        missing.isEmpty() ? "all of them" : "missing: " + missing);
    present();
  }

  /** Compares the CAs and keys with those that the cluster uses now. New machines have none. */
  private void present() {
    NodeShell node = context.shell(WorkingControlPlane.of(context));
    List<String> outdated = new ArrayList<>();
    for (String path : context.distribution().backup().identity(node)) {
      set.entry(BackupWriter.name(BackupPart.PKI, path))
          .filter(entry -> isOutdated(node, path, entry))
          .ifPresent(entry -> outdated.add(path));
    }
    checks.check(
        "age of the PKI",
        SET,
        outdated.isEmpty(),
        "the CAs and keys that the cluster uses now",
        outdated.isEmpty()
            ? "the same"
            : "older ones: %s; run back-up-pki after each renewal of the CAs".formatted(outdated));
  }

  /** Checks that the set has the CAs and keys that the cluster uses now. */
  void keys() {
    identity();
    present();
  }

  private boolean isOutdated(NodeShell node, String path, SetEntry entry) {
    try {
      return !Sha256.hex(node.read(path)).equals(entry.sha256());
    } catch (FileNotAccessible none) {
      return false;
    }
  }

  private Stream<SetEntry> configurationOf(NodeName node) {
    return set.of(BackupPart.CONFIGURATION).stream()
        .filter(entry -> entry.node().equals(node.value()));
  }

  private void configuration(NodeName node) {
    Map<String, byte[]> files;
    try {
      files = StoredConfiguration.of(context, set, node);
    } catch (BackupUnusable reported) {
      // The check of the files reports this already. The files named by this one are unknown.
      return;
    }
    List<String> missing =
        context
            .distribution()
            .backup()
            .missingFrom(files, context.cluster().topology().machine(node).role());
    checks.check(
        "control plane configuration of node " + node,
        SET,
        missing.isEmpty(),
        "every file that its manifests name",
        missing.isEmpty() ? "every file that its manifests name" : "missing: " + missing);
  }

  /** Reports the remains of interrupted backups too, although they do no harm. */
  private void extraFiles() {
    BackupSet backups = context.backups();
    List<String> left = backups.extras(set).stream().filter(backups::isLeftOver).toList();
    List<String> others =
        backups.extras(set).stream().filter(extra -> !left.contains(extra)).toList();
    String also = others.isEmpty() ? "" : "unknown files: " + others + "; ";
    checks.check(
        "extra files",
        SET,
        others.isEmpty(),
        "none, except remains of interrupted backups",
        also + "remains: " + (left.isEmpty() ? "none" : left));
  }

  /** Compares all files with the snapshot. Another check compares the snapshot with the cluster. */
  private void sameCluster() {
    Set<String> clusters =
        set.of(BackupPart.ETCD).stream().map(SetEntry::cluster).collect(Collectors.toSet());
    List<String> others =
        set.entries().stream()
            .filter(entry -> entry.cluster().isEmpty() || !clusters.equals(Set.of(entry.cluster())))
            .map(SetEntry::name)
            .toList();
    checks.check(
        "cluster",
        SET,
        others.isEmpty(),
        "every file from the cluster of the snapshot",
        others.isEmpty()
            ? "every file from the cluster of the snapshot"
            : "from another or an unknown cluster: " + others);
  }

  private void file(SetEntry entry) {
    Optional<String> unusable = Optional.empty();
    try {
      context.backups().content(entry);
    } catch (BackupUnusable | BackupStoreFailed e) {
      unusable = Optional.of(e instanceof BackupUnusable u ? u.observed() : e.getMessage());
    }
    checks.check(
        "content",
        entry.name(),
        unusable.isEmpty(),
        "the copied content, sha256 " + entry.sha256(),
        unusable.orElse("the copied content"));
  }

  /** The files of the PKI, as the first control plane node that answers names them. */
  private List<String> wanted() {
    RuntimeException last = new IllegalStateException("the topology has no control plane");
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      try {
        return MachinePki.ofCluster(context, node);
      } catch (NodeUnreachable | CommandTimedOut unreachable) {
        last = unreachable;
      }
    }
    throw last;
  }

  private void identity() {
    List<String> missing =
        wanted().stream()
            .filter(path -> set.entry(BackupWriter.name(BackupPart.PKI, path)).isEmpty())
            .toList();
    checks.check(
        "PKI of the cluster",
        SET,
        missing.isEmpty(),
        "every CA, service-account key and token",
        missing.isEmpty() ? "every CA, service-account key and token" : "missing: " + missing);
  }
}
