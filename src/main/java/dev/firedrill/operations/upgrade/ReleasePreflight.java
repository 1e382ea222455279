package dev.firedrill.operations.upgrade;

import dev.firedrill.model.Component;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.Api;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.release.Minor;
import dev.firedrill.release.Releases;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks a cluster for what the new version no longer accepts, by the data of each release: flags,
 * feature gates, admission plugins, APIs, cgroup v1, old versions of etcd and containerd.
 */
final class ReleasePreflight {

  private static final String CGROUP_V2 = "/sys/fs/cgroup/cgroup.controllers";
  private static final Pattern CONTAINERD = Pattern.compile("^containerd://(\\d+\\.\\d+\\.\\d+)");

  private final OperationContext context;
  private final Checks checks;
  private final Version from;
  private final Version to;
  private final Version destination;
  private final KubernetesClient client;
  private final List<Minor> minors;

  /**
   * Creates the checks.
   *
   * @param to the next version
   * @param destination the last version, which is the same unless the upgrade has several hops
   */
  ReleasePreflight(OperationContext context, Checks checks, Version to, Version destination) {
    this.context = context;
    this.checks = checks;
    this.to = to;
    this.destination = destination;
    this.client = context.cluster().kubernetes().client();
    this.from = Version.parse(client.getKubernetesVersion().getGitVersion());
    this.minors = Releases.known().after(from, destination);
  }

  /** A patch release removes nothing. */
  void check() {
    if (!to.equals(from)) {
      context
          .distribution()
          .upgrade()
          .conflicts(client, to)
          .forEach(found -> checks.conflict("add-ons", found.object(), found));
    }
    if (minors.isEmpty()) {
      return;
    }
    List<ComponentSettings> stored = context.distribution().upgrade().settings(client);
    RefusedSettings refused = new RefusedSettings(checks, from, to, destination);
    stored.forEach(refused::collect);
    List<ComponentSettings> apiServers = new ArrayList<>();
    for (Machine machine : context.cluster().topology().machines()) {
      NodeShell shell = context.shell(machine.name());
      List<ComponentSettings> found =
          context.distribution().upgrade().settings(shell, machine.role());
      found.forEach(refused::collect);
      cgroups(shell, found);
      found.stream()
          .filter(each -> each.program().equals(Component.KUBE_APISERVER.value()))
          .forEach(apiServers::add);
    }
    refused.check();
    etcdServers(apiServers);
    configuration();
    for (Minor minor : minors) {
      boolean later = !Releases.known().after(from, to).contains(minor);
      minor.removed().apis().forEach(api -> written(api, later));
    }
    etcd();
    containerd();
    kubeProxy(stored);
  }

  /**
   * Until when the cluster can return to its version, as a line; empty for a patch release. An etcd
   * member only starts at an older minor version while another member still has it.
   */
  String wayBack() {
    if (to.minorsAhead(from) == 0) {
      return "";
    }
    Version before = Releases.known().images(from).etcdVersion();
    Version after = Releases.known().images(to).etcdVersion();
    List<NodeName> nodes = context.cluster().topology().controlPlanes();
    String back = "\nfrom %s to %s, you can roll back ".formatted(to, from);
    if (hasExternalEtcd()) {
      return back
          + "the control plane nodes at any time without data loss; etcd keeps"
          + " its new version";
    }
    boolean keepsData =
        !context.distribution().notApplicable().containsKey("roll-back-control-plane");
    if (keepsData && after.minorsAhead(before) == 0) {
      return back + "at any time without data loss";
    }
    if (!keepsData || nodes.size() == 1) {
      return back + "only with the snapshot from before the upgrade";
    }
    return back
        + "without data loss until the last control plane node is upgraded; later"
        + " only with the snapshot";
  }

  static String name(Minor minor) {
    return Releases.known().minors().entrySet().stream()
        .filter(each -> each.getValue().equals(minor))
        .map(each -> each.getKey().major() + "." + each.getKey().minor())
        .findFirst()
        .orElseThrow();
  }

  private void cgroups(NodeShell node, List<ComponentSettings> found) {
    boolean refuses = minors.get(minors.size() - 1).refusesCgroupV1();
    boolean accepted =
        found.stream().anyMatch(each -> "false".equals(each.values().get("failCgroupV1")));
    if (refuses && !accepted) {
      boolean second = node.run(Command.of("test", "-e", CGROUP_V2)).succeeded();
      checks.check(
          "cgroup version",
          "node " + node.node(),
          second,
          "cgroup v2, or \"failCgroupV1: false\" in the configuration of the kubelet",
          second
              ? "cgroup v2"
              : "cgroup v1, with which the kubelet of " + destination + " does not start");
    }
  }

  private void configuration() {
    Optional<String> why =
        context.distribution().upgrade().unreadable(client, Releases.known().minor(to));
    checks.check(
        "configuration of the installer",
        "the cluster",
        why.isEmpty(),
        "a version that the installer of " + to + " can read",
        why.orElse("such a version"));
  }

  /**
   * Finds objects that a client wrote through an API that the new version removes.
   *
   * @param later true if only a later hop removes it. That is advice, because this version may not
   *     have the new API yet
   */
  private void written(Api api, boolean later) {
    List<String> found = RemovedApiObjects.writtenThrough(client, api);
    String check = "objects written through a removed API";
    String object = api.version() + " " + api.kind();
    String observed = found.isEmpty() ? "none" : found.toString();
    String instead = api.instead() == null ? "stop writing them" : "write them as " + api.instead();
    if (later) {
      String next = "before %s, %s".formatted(destination, instead);
      checks.advise(check, object, found.isEmpty(), "none", observed, next);
    } else {
      checks.check(check, object, found.isEmpty(), "none; " + instead, observed);
    }
  }

  private void etcd() {
    Version before = Releases.known().minor(to).etcdBefore();
    if (before != null
        && context.cluster().topology().datastore() == Datastore.ETCD
        && to.minorsAhead(from) > 0) {
      Map<Version, List<String>> running = new TreeMap<>();
      for (NodeName node : context.cluster().topology().etcdNodes()) {
        Version version = Version.parse(context.cluster().etcd().status(node).version());
        running.computeIfAbsent(version, any -> new ArrayList<>()).add(node.value());
      }
      String next =
          "the upgrade guide of etcd asks for %s or newer first (docs/releases.md says how)";
      advise("etcd", running, before, next.formatted(before.number()));
    }
  }

  /**
   * While kubeadm replaces etcd on a node, the API server and the kubelet of that node wait for the
   * restarting member, unless the API server knows the others (docs/performance.md).
   */
  private void etcdServers(List<ComponentSettings> apiServers) {
    Releases releases = Releases.known();
    // kubeadm keeps an etcd that is newer than its own.
    if (apiServers.size() < 2
        || hasExternalEtcd()
        || !releases.images(from).etcdVersion().isOlderThan(releases.images(to).etcdVersion())) {
      return;
    }
    long alone =
        apiServers.stream()
            .filter(each -> !each.values().getOrDefault("etcd-servers", ",").contains(","))
            .count();
    checks.advise(
        "etcd members known to the API servers",
        "the flag --etcd-servers of %d API servers".formatted(alone),
        alone == 0,
        "every member",
        alone == 0 ? "every member" : "only the member of the same node",
        "add the other members, and the upgrade of each control plane node takes up to 45 s less");
  }

  /** Advises a newer version of a program, once for all nodes with the same one. */
  private void advise(
      String program, Map<Version, List<String>> running, Version wanted, String next) {
    running.forEach(
        (version, nodes) ->
            checks.advise(
                program + " version",
                program + " on " + String.join(", ", nodes),
                !version.isOlderThan(wanted),
                wanted.number() + " or newer",
                "version " + version.number(),
                next));
  }

  private boolean hasExternalEtcd() {
    return !context.cluster().topology().externalEtcd().isEmpty();
  }

  private void containerd() {
    Version wanted = minors.get(minors.size() - 1).containerd();
    if (wanted == null) {
      return;
    }
    Map<Version, List<String>> running = new TreeMap<>();
    for (Node node : client.nodes().list().getItems()) {
      Matcher runtime =
          CONTAINERD.matcher(
              String.valueOf(node.getStatus().getNodeInfo().getContainerRuntimeVersion()));
      if (runtime.find()) {
        running
            .computeIfAbsent(Version.parse(runtime.group(1)), any -> new ArrayList<>())
            .add(node.getMetadata().getName());
      }
    }
    Minor first =
        minors.stream().filter(each -> wanted.equals(each.containerd())).findFirst().orElseThrow();
    String next = "%s warns that the support for it ends; update it to %s or newer first";
    advise("containerd", running, wanted, next.formatted(name(first), wanted.number()));
  }

  private void kubeProxy(List<ComponentSettings> stored) {
    String later = minors.get(minors.size() - 1).kubeProxyMode();
    if (later == null) {
      return;
    }
    for (ComponentSettings settings : stored) {
      if (settings.program().equals("kube-proxy")) {
        Map<String, String> values = settings.values();
        checks.advise(
            "mode of kube-proxy",
            settings.place(),
            !values.getOrDefault("mode", "").isEmpty(),
            "a mode",
            "mode \"" + values.getOrDefault("mode", "") + "\"",
            "a later Kubernetes version changes the default to %s, so this upgrade writes the mode iptables; if another tool applies this ConfigMap, set the mode there"
                .formatted(later));
      }
    }
  }
}
