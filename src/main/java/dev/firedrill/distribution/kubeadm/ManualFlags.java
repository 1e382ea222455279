package dev.firedrill.distribution.kubeadm;

import dev.firedrill.distribution.ReplacedFlag;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags in the manifests of a control plane node that kubeadm does not write by itself. They
 * survive an upgrade only if the ConfigMap kubeadm-config has them too. The defaults are those of
 * {@code getAPIServerCommand} and the functions beside it in kubeadm.
 */
final class ManualFlags {

  private static final String STORED = "the ConfigMap kubeadm-config";

  /** kubeadm's own flags; those with a value are the same on each cluster. */
  private static final Map<String, Map<String, String>> DEFAULTS =
      Map.of(
          "kube-apiserver",
          flags(
              "advertise-address allow-privileged=true authorization-mode=Node,RBAC client-ca-file"
                  + " enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true"
                  + " etcd-cafile etcd-certfile etcd-keyfile etcd-servers kubelet-client-certificate"
                  + " kubelet-client-key"
                  + " kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname"
                  + " proxy-client-cert-file proxy-client-key-file requestheader-allowed-names"
                  + " requestheader-client-ca-file requestheader-extra-headers-prefix"
                  + " requestheader-group-headers requestheader-username-headers secure-port"
                  + " service-account-issuer service-account-key-file"
                  + " service-account-signing-key-file service-cluster-ip-range tls-cert-file"
                  + " tls-private-key-file"),
          "kube-controller-manager",
          flags(
              "allocate-node-cidrs authentication-kubeconfig authorization-kubeconfig"
                  + " bind-address=127.0.0.1 client-ca-file cluster-cidr cluster-name"
                  + " cluster-signing-cert-file cluster-signing-key-file"
                  + " controllers=*,bootstrapsigner,tokencleaner kubeconfig leader-elect=true"
                  + " requestheader-client-ca-file root-ca-file service-account-private-key-file"
                  + " service-cluster-ip-range use-service-account-credentials=true"),
          "kube-scheduler",
          flags(
              "authentication-kubeconfig authorization-kubeconfig bind-address=127.0.0.1 kubeconfig"
                  + " leader-elect=true"),
          "etcd",
          flags(
              "advertise-client-urls cert-file client-cert-auth=true data-dir"
                  + " experimental-initial-corrupt-check"
                  + " experimental-watch-progress-notify-interval feature-gates"
                  + " initial-advertise-peer-urls initial-cluster initial-cluster-state key-file"
                  + " listen-client-urls listen-metrics-urls listen-peer-urls name peer-cert-file"
                  + " peer-client-cert-auth=true peer-key-file peer-trusted-ca-file"
                  + " snapshot-count=10000 trusted-ca-file watch-progress-notify-interval"));

  private static final String ISSUER = "service-account-issuer";

  /** One or more addresses, of which one is neither a loopback address nor a wildcard. */
  private static final String OF_ONE_NODE =
      "(.*,)?(?!(http://)?(127\\.|0\\.0\\.0\\.0|localhost|\\[?::))[^,]+(,.*)?";

  private ManualFlags() {}

  private static Map<String, String> flags(String text) {
    return Arrays.stream(text.split(" "))
        .map(flag -> flag.split("=", 2))
        .collect(Collectors.toMap(flag -> flag[0], flag -> flag.length == 2 ? flag[1] : ""));
  }

  /** The flags of that node without kubeadm's own, each as "--flag of component". */
  static List<String> on(NodeShell node) {
    return DEFAULTS.keySet().stream()
        .sorted()
        .flatMap(
            program ->
                StaticPod.find(node, program).stream()
                    .flatMap(ManualFlags::names)
                    .map(flag -> "--%s of %s".formatted(flag, program)))
        .toList();
  }

  /** Some versions of kubeadm sort several issuers, which preflight does not foresee. */
  private static Stream<String> names(StaticPod pod) {
    List<String> issuers = pod.values(ISSUER);
    return Stream.concat(
        of(pod).keySet().stream(),
        issuers.size() > 1
            ? Stream.of("%s=%s as the first issuer".formatted(ISSUER, issuers.get(0)))
            : Stream.empty());
  }

  /**
   * The flag with which a component listens on an address of its node. kubeadm-config has one value
   * for all nodes, so {@link ManifestPatch} keeps this flag. Probes must find etcd on its usual
   * port.
   */
  static Optional<Map.Entry<String, String>> listening(StaticPod pod, String program) {
    boolean isEtcd = program.equals(NodeFiles.ETCD);
    String flag = isEtcd ? "listen-metrics-urls" : "bind-address";
    return pod.flag(flag)
        .filter(value -> value.matches(OF_ONE_NODE))
        .filter(value -> !isEtcd || value.matches("(http://[^,]+:2381,?)+"))
        .map(value -> Map.entry(flag, value));
  }

  private static Map<String, String> manual(
      Map<String, String> flags, Map<String, String> defaults) {
    Map<String, String> manual = new TreeMap<>(flags);
    manual
        .entrySet()
        .removeIf(
            flag -> {
              String usual = defaults.get(flag.getKey());
              return usual != null && (usual.isEmpty() || usual.equals(flag.getValue()));
            });
    return manual;
  }

  /** What an upgrade of that node changes in its flags. */
  static List<ReplacedFlag> replaced(NodeShell node, StoredConfiguration stored) {
    Map<String, String> derived =
        StaticPod.find(node, NodeFiles.API_SERVER)
            .map(pod -> DerivedFlags.of(stored, pod))
            .orElse(Map.of());
    List<ReplacedFlag> replaced = new ArrayList<>();
    for (ComponentSettings configured : stored.settings()) {
      StaticPod.find(node, configured.program())
          .ifPresent(pod -> replaced.addAll(replaced(pod, configured, stored, derived)));
    }
    NodeFiles files = NodeFiles.on(node);
    String data = files.etcdData();
    stored
        .etcdData()
        .filter(folder -> !folder.equals(data))
        .ifPresent(
            folder ->
                replaced.add(
                    new ReplacedFlag(
                        "etcd", "data-dir", Optional.of(data), Optional.of(folder), true, STORED)));
    return replaced;
  }

  private static List<ReplacedFlag> replaced(
      StaticPod pod,
      ComponentSettings configured,
      StoredConfiguration stored,
      Map<String, String> derived) {
    String program = configured.program();
    Map<String, String> own = DEFAULTS.get(program);
    Set<String> flags = new TreeSet<>(pod.flags().keySet());
    flags.addAll(configured.values().keySet());
    // The flags of etcd depend on its version, and a configuration file replaces the mode.
    own.keySet().stream()
        .filter(flag -> !own.get(flag).isEmpty() && !program.equals(NodeFiles.ETCD))
        .filter(
            flag -> !flag.equals("authorization-mode") || !flags.contains("authorization-config"))
        .forEach(flags::add);
    listening(pod, program).map(Map.Entry::getKey).ifPresent(flags::remove);
    List<ReplacedFlag> replaced = new ArrayList<>();
    for (String flag : flags) {
      Optional<String> after = joined(flag, stored.arguments(program, flag));
      if (after.isEmpty() && own.containsKey(flag)) {
        after = Optional.ofNullable(own.get(flag).isEmpty() ? derived.get(flag) : own.get(flag));
        if (after.isEmpty()) {
          // The value is different on each node, or in each version.
          continue;
        }
      }
      boolean isDefault = !configured.values().containsKey(flag);
      Optional<String> before =
          joined(flag, pod.values(flag)).or(() -> Optional.of("unset").filter(any -> isDefault));
      if (!before.equals(after)) {
        boolean severe = flag.equals(KubeadmEncryption.FLAG) && before.isPresent();
        replaced.add(new ReplacedFlag(program, flag, before, after, severe, STORED));
      }
    }
    return replaced;
  }

  /**
   * kubeadm sorts the values of a repeated flag in some versions. The order counts only for
   * issuers: new tokens name the first one.
   */
  private static Optional<String> joined(String flag, List<String> values) {
    return (flag.equals(ISSUER) ? values.stream() : values.stream().sorted())
        .reduce((first, second) -> first + " and " + second);
  }

  /** The flags of a manifest, without kubeadm's own. */
  static Map<String, String> of(StaticPod pod) {
    return manual(pod.flags(), DEFAULTS.getOrDefault(pod.container().getName(), Map.of()));
  }
}
