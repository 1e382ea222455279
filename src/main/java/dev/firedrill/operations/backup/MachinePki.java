package dev.firedrill.operations.backup;

import dev.firedrill.distribution.Signers;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.OperationContext;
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

  /** The keys of CAs that are missing on that control plane node and on all others. */
  static List<String> external(OperationContext context, NodeName node) {
    return holders(context, node)
        .missing(context.distribution().backup().keptElsewhere(context.shell(node)));
  }
}
