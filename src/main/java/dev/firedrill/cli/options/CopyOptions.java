package dev.firedrill.cli.options;

import dev.firedrill.rehearse.EksUpdates;
import dev.firedrill.rehearse.objects.WhatIf;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Changes of the copy before the rehearsal. */
public final class CopyOptions {
  @Option(
      names = "--without-node",
      paramLabel = "NODE",
      description = "Rehearses the cluster after the loss of this node.")
  private List<String> nodes = List.of();

  @Option(
      names = "--node-loss-in-zone",
      paramLabel = "ZONE",
      description = "Rehearses the cluster after the loss of all nodes in this zone.")
  private List<String> zones = List.of();

  @Option(
      names = "--replicas",
      paramLabel = "NAMESPACE/NAME=N",
      description = "Gives a Deployment or StatefulSet another number of pods.")
  private Map<String, Integer> replicas = Map.of();

  @Option(
      names = "--surge",
      paramLabel = "N",
      description = "Adds this number of worker nodes before the first drain.")
  private int surge;

  @Option(
      names = "--node-group",
      paramLabel = "NAME=N[,minimal]",
      description =
          "EKS: maxUnavailable of a node group, as a number or percentage, and its strategy (default: 1).")
  private Map<String, String> groups = Map.of();

  @Option(names = "--force", description = "EKS: deletes pods that cannot be evicted in 15 min.")
  private boolean force;

  /** The losses and additions. */
  public WhatIf whatIf() {
    return new WhatIf(nodes, zones, replicas, surge);
  }

  /** The settings of node groups. */
  public EksUpdates eks() {
    return new EksUpdates(groups, force);
  }
}
