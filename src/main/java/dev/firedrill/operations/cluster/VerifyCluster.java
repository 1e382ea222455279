package dev.firedrill.operations.cluster;

import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.Component;
import dev.firedrill.model.EtcdMember;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.etcd.EtcdHashes;
import dev.firedrill.operations.etcd.EtcdMembers;
import dev.firedrill.operations.node.FailingPods;
import dev.firedrill.operations.node.KubeProxySync;
import dev.firedrill.release.Releases;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Verifies the whole cluster: the version of every running component, every node Ready and
 * schedulable, the system pods ready, DNS from a pod, and healthy etcd members with equal data. It
 * only creates a temporary pod.
 *
 * @param to the expected version of all components
 * @param kubelets the expected version of the kubelets, which is older between two hops of an
 *     upgrade over several minor versions
 * @param workers the same for worker nodes only
 */
public record VerifyCluster(Version to, Version kubelets, Version workers) implements Operation {

  private static final List<Component> NOT_KUBERNETES = List.of(Component.ETCD, Component.COREDNS);

  @Override
  public List<String> changes() {
    return List.of("only in a rehearsal, a temporary pod tests the cluster DNS");
  }

  @Override
  public String run(OperationContext context) {
    Checks checks = new Checks(context);
    KubernetesClient client = context.cluster().kubernetes().client();
    systemPods(context, checks, client);
    for (Machine machine : context.cluster().topology().machines()) {
      if (machine.role() != NodeRole.ETCD) {
        node(checks, client, machine);
        versions(context, checks, machine);
      }
    }
    joiningNodes(context, checks, client);
    dns(context, checks, client);
    etcd(context, checks);
    if (!context.cluster().isRehearsal()) {
      List<String> unready = FailingPods.added(context);
      checks.advise(
          "ready pods",
          "the pods " + unready,
          unready.isEmpty(),
          "ready",
          "not ready after the upgrade",
          "check them with kubectl describe pod; they can still be starting");
    }
    return checks.conclude(
        "verifying the cluster", "repair these problems and verify again before any other change");
  }

  /** A restored etcd can have the configuration from before an upgrade. */
  private void joiningNodes(OperationContext context, Checks checks, KubernetesClient client) {
    context
        .distribution()
        .upgrade()
        .ofJoiningNodes(client)
        .ifPresent(
            version ->
                checks.check(
                    "version of control plane nodes that join",
                    "the stored configuration",
                    version.equals(to),
                    to.toString(),
                    version.toString()));
  }

  private static void systemPods(OperationContext context, Checks checks, KubernetesClient client) {
    String object = "the pods of " + SystemPods.NAMESPACES;
    try {
      int ready =
          context.await(SystemPods.ready(client, FailingPods.recorded(context)), SystemPods.LIMIT);
      checks.check("pods ready", object, true, "all ready", ready + " ready");
    } catch (WaitTimeout waited) {
      checks.check("pods ready", object, false, "all ready", waited.getMessage());
    }
  }

  private void node(Checks checks, KubernetesClient client, Machine machine) {
    Optional<Node> node = NodeObjects.find(client, machine.name());
    String expected = kubelet(machine).toString();
    boolean working =
        node.filter(NodeObjects::isReady)
            .filter(found -> !NodeObjects.isCordoned(found))
            .filter(found -> NodeObjects.kubeletVersion(found).equals(expected))
            .isPresent();
    checks.check(
        "node in service",
        "node " + machine.name(),
        working,
        "Ready at " + expected,
        NodeObjects.describe(node));
  }

  private void versions(OperationContext context, Checks checks, Machine machine) {
    Map<Component, String> running =
        context
            .distribution()
            .inventory()
            .runningVersions(context.shell(machine.name()), machine.role());
    running.forEach(
        (component, version) -> {
          boolean replaced =
              component.equals(Component.KUBE_PROXY)
                  && version.isEmpty()
                  && !KubeProxySync.hasProxies(context);
          if (!NOT_KUBERNETES.contains(component) && !replaced) {
            Version expected = expected(context.distribution().upgrade(), component, machine);
            checks.check(
                "version",
                component + " on node " + machine.name(),
                version.equals(expected.toString())
                    || isInstallerOfHop(context, component, version),
                expected.toString(),
                version.isEmpty() ? "not running" : version);
          }
        });
  }

  /**
   * The programs of a node are upgraded together with its kubelet, on workers the installer too.
   */
  private Version expected(Upgrade upgrade, Component component, Machine machine) {
    boolean ofNode =
        upgrade.nodePrograms().contains(component)
            || machine.role() == NodeRole.WORKER && component == upgrade.installer();
    return ofNode ? kubelet(machine) : to;
  }

  /**
   * Between two hops, the installer on a worker node may already have the version of the cluster.
   */
  private boolean isInstallerOfHop(OperationContext context, Component component, String version) {
    return component == context.distribution().upgrade().installer()
        && version.equals(to.toString());
  }

  private Version kubelet(Machine machine) {
    return machine.role() == NodeRole.WORKER ? workers : kubelets;
  }

  private static void dns(OperationContext context, Checks checks, KubernetesClient client) {
    if (!context.cluster().isRehearsal()) {
      new NodeDns(context, checks).verify();
      return;
    }
    DnsProbe probe = new DnsProbe(context, client);
    DnsProbe.Answer answer = probe.ask();
    checks.check("DNS from a pod", DnsProbe.NAME, answer.resolved(), "an address", answer.text());
  }

  /** kubeadm does not upgrade external etcd. */
  private void etcdVersion(OperationContext context, Checks checks, NodeName node) {
    Version wanted = Releases.known().images(to).etcdVersion();
    Version present = Version.parse(context.cluster().etcd().status(node).version());
    checks.advise(
        "version of external etcd",
        "etcd on machine " + node,
        !present.isOlderThan(wanted),
        wanted.number() + " or newer",
        "version " + present.number(),
        "run upgrade-etcd");
  }

  private void etcd(OperationContext context, Checks checks) {
    List<NodeName> expected = context.cluster().topology().etcdNodes();
    EtcdMembers cluster = new EtcdMembers(context);
    List<EtcdMember> members = cluster.all();
    List<String> names = members.stream().map(EtcdMember::name).sorted().toList();
    List<String> wanted = expected.stream().map(cluster::name).sorted().toList();
    checks.check(
        "etcd membership",
        "etcd",
        names.equals(wanted) && members.stream().noneMatch(EtcdMember::learner),
        "voting members " + wanted,
        "members " + names);
    checks.etcdAnswers(context, expected);
    context.cluster().topology().externalEtcd().forEach(node -> etcdVersion(context, checks, node));
    EtcdHashes hashes = EtcdHashes.of(context.cluster().etcd(), expected);
    checks.check(
        "etcd content equal",
        "the members at revision " + hashes.revision(),
        hashes.areEqual(),
        "one hash",
        hashes.byNode().toString());
  }
}
