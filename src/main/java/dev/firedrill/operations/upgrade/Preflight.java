package dev.firedrill.operations.upgrade;

import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.NodeClocks;
import java.time.Duration;
import java.util.List;

/**
 * Checks everything that an upgrade needs, and reports all problems at once; changes nothing. It
 * checks versions and version skew, nodes, certificates, disk space, clocks, etcd, evictions, pods
 * and data that a drain would lose, capacity for evicted pods, removed APIs, and settings that the
 * new version refuses. See "Upgrading kubeadm clusters" and "Version Skew Policy" in the Kubernetes
 * documentation.
 *
 * @param to the new version
 * @param destination the last version of an upgrade over several minors. What it refuses is a
 *     problem now, so that the upgrade does not stop on its way
 * @param backupWithin the maximum age of the newest verified snapshot of etcd; {@link #ANY_BACKUP}
 *     skips this check
 * @param drains the losses that the drains of the upgrade may cause
 * @param reverted whether the upgrade may revert settings of the operator
 */
public record Preflight(
    Version to,
    Version destination,
    Duration backupWithin,
    DrainOptions drains,
    RevertedSettings reverted)
    implements Operation {

  /** Skips the check of the backups. */
  public static final Duration ANY_BACKUP = Duration.ZERO;

  /** A preflight that permits reverted settings, so that a rehearsal shows what they cause. */
  public Preflight(Version to, Version destination, Duration backupWithin, DrainOptions drains) {
    this(to, destination, backupWithin, drains, RevertedSettings.PERMITTED);
  }

  /** The same preflight, with that rule for reverted settings. */
  public Preflight with(RevertedSettings rule) {
    return new Preflight(to, destination, backupWithin, drains, rule);
  }

  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {
    Checks checks = new Checks(context);
    new VersionPreflight(context, checks, to).check();
    new NodePreflight(context, checks).check();
    NodeClocks.of(context, context.cluster().topology().machineNames())
        .check(context, checks, NodeClocks.LIMIT);
    new EtcdPreflight(context, checks).check();
    new ManifestPreflight(context, checks).check(reverted);
    new DrainPreflight(context, checks, drains).check();
    new DeprecatedApiPreflight(context, checks, to, destination).check();
    ReleasePreflight release = new ReleasePreflight(context, checks, to, destination);
    release.check();
    if (!backupWithin.equals(ANY_BACKUP)) {
      new BackupPreflight(context, checks, backupWithin).check();
    }
    return checks.conclude(
            "preflight of the upgrade to " + to,
            "repair these problems, then run preflight again; nothing was changed")
        + release.wayBack();
  }
}
