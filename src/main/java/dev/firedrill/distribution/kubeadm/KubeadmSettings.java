package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SystemdUnit;
import dev.firedrill.distribution.ChangedNodeName;
import dev.firedrill.distribution.ConfigurationFile;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what the components of a cluster were configured with. */
final class KubeadmSettings {

  private static final List<String> STATIC_PODS =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");
  private static final List<String> KUBELET_FLAGS =
      List.of(KubeadmFiles.KUBELET_FLAGS, "/etc/default/kubelet");
  private static final Pattern FLAG = Pattern.compile("--([a-z0-9_-]+)(?:[= ](?!--)([^\\s\"]*))?");

  /** Flags that kubeadm writes itself. An upgrade replaces them by those of the new version. */
  private static final List<String> OWN =
      List.of(
          "experimental-initial-corrupt-check",
          "experimental-watch-progress-notify-interval",
          "pod-infra-container-image");

  private static final String SHARED = "the ConfigMap kubelet-config";

  private KubeadmSettings() {}

  /** The settings in the files of a node. */
  static List<ComponentSettings> on(NodeShell node, NodeRole role) {
    List<ComponentSettings> found = new ArrayList<>();
    for (String program : role == NodeRole.WORKER ? List.<String>of() : STATIC_PODS) {
      StaticPod.find(node, program)
          .ifPresent(
              pod ->
                  found.add(
                      new ComponentSettings(program, place(node, pod.file()), own(pod.flags()))));
    }
    found.addAll(kubelet(node));
    return found;
  }

  /** The service can have more flags than the files of kubeadm, and flags can name more files. */
  static List<ComponentSettings> kubelet(NodeShell node) {
    List<ComponentSettings> found = new ArrayList<>();
    Map<String, String> service =
        flags(String.join(" ", SystemdUnit.on(node, "kubelet").command()));
    Map<String, String> all = new HashMap<>(service);
    for (ComponentSettings file : kubeletFlags(node)) {
      found.add(new ComponentSettings("kubelet", place(node, file.place()), own(file.values())));
      file.values().forEach(service::remove);
      file.values().forEach(all::putIfAbsent);
    }
    if (!service.isEmpty()) {
      found.add(new ComponentSettings("kubelet", place(node, "the service kubelet"), own(service)));
    }
    all.putIfAbsent("config", KubeadmFiles.KUBELET_CONFIGURATION);
    ConfigurationFile.namedBy("kubelet", all, node).forEach(found::add);
    return found;
  }

  /** The conflict if the kubelet would start with another name than its node has. */
  static Optional<UpgradeConflict> changedName(NodeShell node) {
    String flag = "hostname-override";
    Optional<String> name = effective(kubelet(node), flag, flag).filter(value -> !value.isEmpty());
    return ChangedNodeName.on(node, "--" + flag + " of the kubelet", name);
  }

  /** The files of the kubelet's service and settings, and the files that these name, by path. */
  static Map<String, byte[]> kubeletFiles(NodeShell node) {
    List<ComponentSettings> sources = kubelet(node);
    Map<String, String> flags = new HashMap<>(Map.of("config", KubeadmFiles.KUBELET_CONFIGURATION));
    sources.forEach(source -> flags.putAll(source.values()));
    Stream<String> named =
        sources.stream()
            .flatMap(source -> source.values().entrySet().stream())
            .filter(
                each -> ReferencedFiles.isInput(each.getKey()) || each.getKey().endsWith("File"))
            .map(Map.Entry::getValue)
            .filter(path -> path.startsWith("/"));
    return ReferencedFiles.read(
        Stream.of(
                SystemdUnit.on(node, "kubelet").files().stream(),
                KUBELET_FLAGS.stream(),
                ConfigurationFile.files(flags, node),
                named.sorted())
            .flatMap(Function.identity()),
        ReferencedFiles.on(node));
  }

  /**
   * The value that a kubelet uses. A flag outranks the last file.
   *
   * @param sources the settings of the {@link #kubelet}
   */
  static Optional<String> effective(List<ComponentSettings> sources, String key, String flag) {
    return Stream.of(key, flag)
        .flatMap(
            name -> sources.stream().flatMap(each -> Stream.ofNullable(each.values().get(name))))
        .reduce((earlier, later) -> later);
  }

  /** The file of this kubelet that kubeadm writes. */
  static Optional<JsonNode> kubeletFile(NodeShell node) {
    String file = KubeadmFiles.KUBELET_CONFIGURATION;
    return text(node, file)
        .map(yaml -> ConfigurationFile.parse("kubelet", place(node, file), yaml));
  }

  /** The configuration that all kubelets share. */
  static Optional<JsonNode> sharedKubelet(KubernetesClient client) {
    return data(client, "kubelet-config", "kubelet")
        .map(yaml -> ConfigurationFile.parse("kubelet", SHARED, yaml));
  }

  /** All flags with which the kubelet of that node starts. */
  static List<ComponentSettings> kubeletFlags(NodeShell node) {
    List<ComponentSettings> found = new ArrayList<>();
    for (String file : KUBELET_FLAGS) {
      text(node, file)
          .ifPresent(text -> found.add(new ComponentSettings("kubelet", file, flags(text))));
    }
    return found;
  }

  /** The settings that kubeadm and kube-proxy keep in ConfigMaps. */
  static List<ComponentSettings> of(KubernetesClient client) {
    List<ComponentSettings> found = new ArrayList<>();
    configuration(client).ifPresent(stored -> found.addAll(stored.settings()));
    data(client, "kubelet-config", "kubelet")
        .ifPresent(yaml -> found.add(ConfigurationFile.settings("kubelet", SHARED, yaml)));
    data(client, "kube-proxy", "config.conf")
        .ifPresent(
            yaml ->
                found.add(
                    ConfigurationFile.settings("kube-proxy", "the ConfigMap kube-proxy", yaml)));
    return found;
  }

  /** The configuration that kubeadm keeps in the cluster. */
  static Optional<StoredConfiguration> configuration(KubernetesClient client) {
    return data(client, "kubeadm-config", "ClusterConfiguration").map(StoredConfiguration::parse);
  }

  private static Optional<String> data(KubernetesClient client, String name, String key) {
    ConfigMap map = client.configMaps().inNamespace("kube-system").withName(name).get();
    return Optional.ofNullable(map).map(found -> found.getData().get(key));
  }

  private static Map<String, String> flags(String text) {
    Map<String, String> flags = new HashMap<>();
    Matcher flag = FLAG.matcher(text);
    while (flag.find()) {
      flags.put(flag.group(1), Optional.ofNullable(flag.group(2)).orElse(""));
    }
    return flags;
  }

  private static Map<String, String> own(Map<String, String> flags) {
    Map<String, String> others = new HashMap<>(flags);
    others.keySet().removeAll(OWN);
    return others;
  }

  private static String place(NodeShell node, String file) {
    return file + " on node " + node.node();
  }

  private static Optional<String> text(NodeShell node, String file) {
    return RequiredCommand.readIfPresent(node, file)
        .map(content -> new String(content, StandardCharsets.UTF_8));
  }
}
