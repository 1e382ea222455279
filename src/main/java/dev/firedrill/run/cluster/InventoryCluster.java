package dev.firedrill.run.cluster;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.backend.ssh.ClusterUnreachable;
import dev.firedrill.backend.ssh.SshCluster;
import dev.firedrill.backup.BackupSet;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.kubeadm.PackagedReleases;
import dev.firedrill.model.ClusterInventory;
import dev.firedrill.model.Component;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Attempt;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.ErrorSummary;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.KubernetesAccess;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.release.Releases;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ScratchRun;
import dev.firedrill.scenario.InventoryFile;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * An existing cluster from an inventory.
 *
 * @param cluster the connected cluster
 * @param distribution the operations of its distribution
 */
public record InventoryCluster(SshCluster cluster, Distribution distribution)
    implements AutoCloseable {

  /**
   * Reads the inventory and connects to the cluster.
   *
   * @throws dev.firedrill.scenario.InvalidFile with all problems of the file
   * @throws CommandRefused if the cluster is unreachable
   */
  public static InventoryCluster of(Path inventory) {
    return of(InventoryFile.read(inventory, KnownDistributions::operable));
  }

  /**
   * Connects to the cluster, also to nodes that the inventory does not list.
   *
   * @throws CommandRefused if the cluster is unreachable
   */
  public static InventoryCluster of(ClusterInventory inventory) {
    InventoryCluster listed = open(inventory);
    List<Machine> others;
    try {
      requireEtcd(listed);
      others =
          UnlistedNodes.of(listed.cluster().topology(), listed.cluster().kubernetes().client())
              .orElse(List.of());
    } catch (RuntimeException e) {
      listed.close();
      throw e;
    }
    if (others.isEmpty()) {
      return listed;
    }
    listed.close();
    return open(inventory.with(others));
  }

  /**
   * The API server does not know the machines of external etcd, so the inventory must list them.
   */
  private static void requireEtcd(InventoryCluster listed) {
    List<String> urls;
    try {
      urls = listed.distribution().upgrade().externalEtcd(listed.cluster().kubernetes().client());
    } catch (KubernetesClientException noAnswer) {
      return;
    }
    if (urls.size() > listed.cluster().topology().externalEtcd().size()) {
      throw new CommandRefused(
          List.of(
              "cluster %s: etcd runs on other machines: %s. Next: add them all to \"nodes\" in the inventory, with \"role: etcd\""
                  .formatted(listed.name(), urls)));
    }
  }

  private static InventoryCluster open(ClusterInventory inventory) {
    Distribution distribution =
        KnownDistributions.named(inventory.distribution()).with(inventory.topology().datastore());
    if (inventory.packaged()
        && !distribution.installation().programs().contains(Component.KUBEADM)) {
      throw new CommandRefused(
          List.of(
              "releases: %s has no packages; set \"releases\" to a folder"
                  .formatted(distribution.name())));
    }
    try {
      SshCluster cluster =
          SshCluster.open(
              inventory,
              KnownDistributions.files(distribution),
              new MonotonicTimeSource(),
              distribution.installation(),
              PackagedReleases::new);
      return stored(inventory, cluster, distribution);
    } catch (ClusterUnreachable e) {
      throw new CommandRefused(List.of(String.valueOf(e.getMessage())), ExitCode.INCONCLUSIVE);
    }
  }

  /** Connects again if the cluster has another datastore than the inventory says. */
  private static InventoryCluster stored(
      ClusterInventory inventory, SshCluster cluster, Distribution distribution) {
    try {
      requireSupported(cluster, distribution);
      Datastore found = datastore(cluster, distribution, cluster.topology().controlPlanes());
      if (found == cluster.topology().datastore()) {
        return new InventoryCluster(cluster, distribution);
      }
      cluster.close();
      return open(inventory.storedIn(found));
    } catch (UnexpectedContent | NodeUnreachable unknown) {
      cluster.close();
      throw new CommandRefused(
          List.of("cluster %s: %s".formatted(inventory.topology().name(), unknown.getMessage())),
          ExitCode.INCONCLUSIVE);
    }
  }

  /**
   * Checks a target version.
   *
   * @throws CommandRefused if it is a release of another distribution
   */
  public void requireOwnRelease(Version version) {
    Version example = KnownDistributions.releases(distribution).get(0);
    if (!Releases.distribution(version).equals(distribution.name())) {
      throw new CommandRefused(
          List.of(
              "%s is not a release of %s; expected the form %s"
                  .formatted(version, distribution.name(), example)));
    }
  }

  /** The name of the cluster. */
  public String name() {
    return cluster.topology().name();
  }

  /** The ID of each machine (machine-id(5)), or its address in the inventory if it has no ID. */
  public List<String> machineIds() {
    return cluster.topology().machines().stream().map(this::machineId).toList();
  }

  private String machineId(Machine machine) {
    try {
      String id =
          new String(cluster.shell(machine.name()).read("/etc/machine-id"), StandardCharsets.UTF_8);
      return id.isBlank() ? machine.address() : id.strip();
    } catch (FileNotAccessible none) {
      return machine.address();
    }
  }

  /**
   * Runs an operation outside a run.
   *
   * @param what the name of the operation in the result
   */
  public OperationResult result(String what, Function<OperationContext, Attempt> doing) {
    try (ScratchRun scratch = new ScratchRun()) {
      return result(what, scratch, doing.apply(scratch.context(cluster, distribution)));
    }
  }

  /** Runs an operation outside a run, with the backup set. */
  public OperationResult result(
      String what, BackupSet backups, Function<OperationContext, Attempt> doing) {
    try (ScratchRun scratch = new ScratchRun()) {
      return result(what, scratch, doing.apply(scratch.context(cluster, distribution, backups)));
    }
  }

  private OperationResult result(String what, ScratchRun scratch, Attempt attempt) {
    return OperationResult.of(name(), what, attempt, scratch.history());
  }

  @Override
  public void close() {
    cluster.close();
  }

  private static void requireSupported(SshCluster cluster, Distribution distribution) {
    for (NodeName node : cluster.topology().controlPlaneMachines()) {
      try {
        distribution.requireSupported(cluster.shell(node));
      } catch (NodeUnreachable reportedByEachCommand) {
        // The other machines can still be read.
      }
    }
  }

  /** Asks the first of these nodes that answers. */
  private static Datastore datastore(
      SshCluster cluster, Distribution distribution, List<NodeName> nodes) {
    try {
      return distribution.datastoreOn(cluster.shell(nodes.get(0)));
    } catch (NodeUnreachable e) {
      if (nodes.size() == 1) {
        throw e;
      }
      return datastore(cluster, distribution, nodes.subList(1, nodes.size()));
    }
  }

  /**
   * Asks the API server for the nodes again.
   *
   * @param answerNeeded false to accept that it does not answer
   * @throws CommandRefused if it does not answer, or knows more nodes than at the start
   */
  public void requireAllNodes(boolean answerNeeded) {
    if (UnlistedNodes.of(cluster.topology(), cluster.kubernetes().client())
        .map(unlisted -> !unlisted.isEmpty())
        .orElse(answerNeeded)) {
      throw new CommandRefused(
          List.of(
              "cluster %s: the API server did not answer, so nodes other than %s are unknown. Next: repeat the command when it answers"
                  .formatted(name(), cluster.topology().machineNames())),
          ExitCode.INCONCLUSIVE);
    }
  }

  /** Returns the oldest version of the API servers. After an interrupted upgrade they differ. */
  public Version oldestApiServer() {
    KubernetesAccess kubernetes = cluster.kubernetes();
    List<NodeName> nodes = cluster.topology().controlPlanes();
    try {
      return nodes.stream()
          .map(node -> kubernetes.clientOf(node).getKubernetesVersion().getGitVersion())
          .map(Version::parse)
          .min(Comparator.naturalOrder())
          .orElseThrow();
    } catch (KubernetesClientException e) {
      throw new CommandRefused(
          List.of(
              "cluster %s: cannot read the version of the API servers on %s: %s"
                  .formatted(name(), nodes, ErrorSummary.of(e))),
          ExitCode.INCONCLUSIVE);
    }
  }
}
