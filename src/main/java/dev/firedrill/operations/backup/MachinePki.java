package dev.firedrill.operations.backup;

import dev.firedrill.distribution.Backup;
import dev.firedrill.distribution.Signers;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.NodeUnreachable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files of the PKI that one machine needs. */
public final class MachinePki {

  private MachinePki() {}

  /**
   * The paths on that machine. With external etcd, only the machines of etcd need the CA of etcd,
   * and they need nothing else.
   */
  public static List<String> of(OperationContext context, NodeName node) {
    List<String> all = context.distribution().backup().identity(context.shell(node));
    List<NodeName> external = context.cluster().topology().externalEtcd();
    if (external.isEmpty()) {
      return all;
    }
    Set<String> etcd =
        Set.copyOf(context.distribution().backup().etcdAuthority(context.shell(node)));
    return all.stream().filter(path -> etcd.contains(path) == external.contains(node)).toList();
  }

  /** The machines that can have a key: that control plane node first. */
  public static Signers holders(OperationContext context, NodeName first) {
    Topology topology = context.cluster().topology();
    return Signers.of(topology, first, context::shell).orAny(topology, context::shell);
  }

  /**
   * The paths that a backup needs. The machines of external etcd can keep its CA in another folder
   * than the control plane nodes.
   */
  static List<String> ofCluster(OperationContext context, NodeName node) {
    return ofCluster(context, node, external(context, node));
  }

  /** The same, if the {@link #external} keys are known. */
  static List<String> ofCluster(OperationContext context, NodeName node, List<String> external) {
    List<String> files = new ArrayList<>(of(context, node));
    files.addAll(ofExternalEtcd(context, node));
    files.removeAll(external);
    return files;
  }

  private static List<String> ofExternalEtcd(OperationContext context, NodeName node) {
    List<NodeName> machines = context.cluster().topology().externalEtcd();
    for (NodeName machine : machines) {
      try {
        return of(context, machine);
      } catch (NodeUnreachable | CommandTimedOut silent) {
        // The next machine has the same files.
      }
    }
    return machines.isEmpty()
        ? List.of()
        : context.distribution().backup().etcdAuthority(context.shell(node));
  }

  /** The keys of CAs that are missing on that control plane node and on all other machines. */
  static List<String> external(OperationContext context, NodeName node) {
    Backup backup = context.distribution().backup();
    List<String> keys = new ArrayList<>(backup.keptElsewhere(context.shell(node)));
    keys.addAll(externalToEtcd(context));
    return holders(context, node).missing(keys);
  }

  /** A machine that is new, or that does not answer, can be the one with the key. */
  private static List<String> externalToEtcd(OperationContext context) {
    try {
      List<List<String>> keys =
          context.cluster().topology().externalEtcd().stream()
              .map(machine -> context.distribution().backup().keptElsewhere(context.shell(machine)))
              .distinct()
              .toList();
      return keys.size() == 1 ? keys.get(0) : List.of();
    } catch (NodeUnreachable | CommandTimedOut silent) {
      return List.of();
    }
  }
}
