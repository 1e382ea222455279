package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Bootstrap;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.MachinePki;
import dev.firedrill.operations.backup.StoredConfiguration;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.node.KubeletLease;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the first control plane node of a lost cluster again, from the restored PKI and the
 * restored etcd data on its machine. The other machines join it later. A repeated attempt keeps the
 * PKI, the data and all later writes. The step fails if a file of the PKI is missing. Without
 * restored data, the result is an empty cluster with the old PKI.
 *
 * @param name the machine
 * @param version the version of the cluster
 */
public record RebuildControlPlane(NodeName name, Version version) implements Operation {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "machine "
            + name
            + " becomes the only control plane node of a cluster with the PKI and data on this"
            + " machine");
  }

  @Override
  public String run(OperationContext context) {
    NodeShell shell = context.shell(name);
    Bootstrap bootstrap = context.distribution().bootstrap();
    boolean built = bootstrap.hasJoined(shell);
    boolean external = !context.cluster().topology().externalEtcd().isEmpty();
    boolean data = external || context.distribution().etcd().hasData(shell);
    if (!built) {
      requireIdentity(context, shell);
      ExternalEtcdAccess.give(context, shell);
      Topology topology = context.cluster().topology();
      bootstrap.rebuild(
          shell,
          topology.machine(name),
          topology,
          version,
          context
              .backups()
              .manifest()
              .map(set -> StoredConfiguration.of(context, set, name))
              .orElse(Map.of()));
    }
    KubernetesClient client = context.cluster().kubernetes().client();
    context.await(KubeletLease.renewing(client, name), LIMIT);
    return built
        ? "node " + name + " is already rebuilt, and its kubelet renews its lease"
        : "node %s is the only control plane node, at %s, %s"
            .formatted(name, version, data ? "with the restored data" : "without data");
  }

  private void requireIdentity(OperationContext context, NodeShell shell) {
    List<String> missing =
        MachinePki.of(context, name).stream()
            .filter(path -> !RequiredCommand.exists(shell, path))
            .toList();
    if (!missing.isEmpty()) {
      throw new OperationFailed(
          "rebuilding the control plane on machine " + name,
          "the restored PKI of the cluster",
          "missing: " + missing,
          "restore the PKI first (restore-pki); with new files, no existing client trusts the"
              + " cluster. Nothing was changed");
    }
  }
}
