package dev.firedrill.operations.upgrade;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import java.util.List;

/** Checks that every etcd member is healthy, because the upgrade restarts them one by one. */
final class EtcdPreflight {

  private final OperationContext context;
  private final Checks checks;

  EtcdPreflight(OperationContext context, Checks checks) {
    this.context = context;
    this.checks = checks;
  }

  void check() {
    List<NodeName> nodes = context.cluster().topology().etcdNodes();
    int members = context.cluster().etcd().members().size();
    checks.check(
        "etcd membership",
        "etcd",
        members == nodes.size(),
        nodes.size() + " members",
        members + " members");
    checks.advise(
        "number of etcd members",
        "etcd",
        members % 2 == 1,
        "an odd number",
        members + " members",
        "they tolerate the loss of %d, like %d members; add one, or remove one"
            .formatted((members - 1) / 2, members - 1));
    checks.etcdAnswers(context, nodes);
    for (NodeName machine : context.cluster().topology().externalEtcd()) {
      boolean runs = context.distribution().externalEtcd().isInstalled(context.shell(machine));
      checks.check(
          "kubelet",
          "machine " + machine,
          runs,
          "an active kubelet, which restarts etcd",
          runs ? "active" : "not active");
    }
  }
}
