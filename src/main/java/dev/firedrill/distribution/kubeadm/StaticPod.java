package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.ConfigurationFile;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The manifest of a control plane component: its flags, and where the node keeps its files.
 *
 * @param file the path of the manifest, which is in another folder while the component is stopped
 * @param pod the content
 */
record StaticPod(String file, Pod pod) {

  private static final List<String> FOLDERS =
      List.of(KubeadmFiles.MANIFESTS, KubeadmFiles.STOPPED, KubeadmFiles.SUSPENDED);

  private static final String COMPONENTS =
      "(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)";

  private static final String LOCAL = "https://127.0.0.1:2379";

  /** The manifest of the component on that node; empty if the node has none. */
  static Optional<StaticPod> find(NodeShell node, String component) {
    return FOLDERS.stream()
        .map(folder -> folder + "/" + component + ".yaml")
        .flatMap(
            file ->
                RequiredCommand.readIfPresent(node, file).stream()
                    .map(content -> parse(node, file, content)))
        .findFirst();
  }

  /**
   * The manifest of the component on that node.
   *
   * @throws UnexpectedContent if the node has none
   */
  static StaticPod require(NodeShell node, String component) {
    return find(node, component)
        .orElseThrow(
            () ->
                UnexpectedContent.on(
                    node.node(),
                    KubeadmFiles.MANIFESTS,
                    "the manifest of " + component,
                    "no such file",
                    "restore it from a backup, or let kubeadm create it again"));
  }

  private static StaticPod parse(NodeShell node, String file, byte[] content) {
    try {
      return parse(file, content);
    } catch (IllegalArgumentException | ClassCastException e) {
      throw UnexpectedContent.on(
          node.node(),
          file,
          "the manifest of a pod with a container",
          "another content",
          "restore the manifest of kubeadm");
    }
  }

  /**
   * Parses a manifest.
   *
   * @throws IllegalArgumentException if the content is not a pod with a container
   */
  static StaticPod parse(String file, byte[] content) {
    Pod pod = Serialization.unmarshal(new String(content, StandardCharsets.UTF_8), Pod.class);
    if (pod == null || pod.getSpec() == null || pod.getSpec().getContainers().isEmpty()) {
      throw new IllegalArgumentException(file + " has no container");
    }
    return new StaticPod(file, pod);
  }

  Container container() {
    return pod.getSpec().getContainers().get(0);
  }

  /** The value of a flag, given without its dashes; empty if the flag is not set. */
  Optional<String> flag(String name) {
    return Optional.ofNullable(flags().get(name));
  }

  /** All flags without their dashes. A flag without a value has an empty one. */
  Map<String, String> flags() {
    Map<String, String> flags = new LinkedHashMap<>();
    written().forEach(flag -> flags.put(flag.getKey(), flag.getValue()));
    return flags;
  }

  /** All values of a flag that can be repeated. */
  List<String> values(String name) {
    return written().stream()
        .filter(flag -> flag.getKey().equals(name))
        .map(Map.Entry::getValue)
        .toList();
  }

  private List<Map.Entry<String, String>> written() {
    List<String> words = new ArrayList<>(container().getCommand());
    words.addAll(container().getArgs());
    List<Map.Entry<String, String>> flags = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      int equals = word.indexOf('=');
      if (word.startsWith("--") && equals > 0) {
        flags.add(Map.entry(word.substring(2, equals), word.substring(equals + 1)));
      } else if (word.startsWith("--")) {
        boolean hasValue = i + 1 < words.size() && !words.get(i + 1).startsWith("--");
        flags.add(Map.entry(word.substring(2), hasValue ? words.get(i + 1) : ""));
      }
    }
    return flags;
  }

  /** The file or folder that a flag names, as a path on the node. */
  Optional<String> path(String flag) {
    return flag(flag).map(this::onNode);
  }

  /** The client certificate with which the node checks etcd, as files in the container of etcd. */
  Etcd.Credentials etcdCredentials() {
    String ca = flag("trusted-ca-file").orElseThrow(() -> missing("trusted-ca-file"));
    Etcd.Credentials files = NodeFiles.credentials(ca.substring(0, ca.lastIndexOf('/')));
    return new Etcd.Credentials(clientUrl(), files.ca(), files.certificate(), files.key());
  }

  /** Members on machines of their own may not listen on the loopback interface. */
  private String clientUrl() {
    List<String> urls = List.of(flag("listen-client-urls").orElse(LOCAL).split(","));
    return urls.stream()
        .map(url -> url.replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:"))
        .filter(url -> url.contains("//127.0.0.1:") || url.contains("//[::1]:"))
        .findFirst()
        .orElse(urls.get(0));
  }

  private UnexpectedContent missing(String flag) {
    return new UnexpectedContent(
        file, "a flag --" + flag, "no such flag", "restore the manifest of kubeadm");
  }

  /** The path on the node of a path in the container. */
  String onNode(String path) {
    return mountedFrom(path).orElse(path);
  }

  /** The same; empty if the path is in a volume of the pod alone, such as an emptyDir. */
  Optional<String> mountedFrom(String path) {
    return container().getVolumeMounts().stream()
        .filter(mount -> (path + "/").startsWith(folder(mount)))
        .max(Comparator.comparingInt(mount -> mount.getMountPath().length()))
        .map(
            mount ->
                source(mount).map(source -> Path.of(source, path.substring(end(mount))).toString()))
        .orElse(Optional.of(path));
  }

  private static String folder(VolumeMount mount) {
    return mount.getMountPath().substring(0, end(mount)) + "/";
  }

  private static int end(VolumeMount mount) {
    return mount.getMountPath().length() - (mount.getMountPath().endsWith("/") ? 1 : 0);
  }

  /** The path on the node that a mount shows; empty if its volume is no hostPath. */
  Optional<String> source(VolumeMount mount) {
    return volumes()
        .filter(volume -> volume.getName().equals(mount.getName()))
        .filter(volume -> volume.getHostPath() != null)
        .map(
            volume ->
                Path.of(volume.getHostPath().getPath(), Objects.toString(mount.getSubPath(), ""))
                    .toString())
        .findFirst();
  }

  private Stream<Volume> volumes() {
    return pod.getSpec().getVolumes().stream();
  }

  /** Other files with a pod of the control plane. */
  static List<String> copiesOn(NodeShell node) {
    Pattern named = Pattern.compile("(?m)^\\s*\"?component\"?: \"?" + COMPONENTS + "\"?,?$");
    return othersOn(node).stream()
        .filter(file -> named.matcher(new String(node.read(file), StandardCharsets.UTF_8)).find())
        .toList();
  }

  /**
   * The manifests that kubeadm did not write, for example that of kube-vip. The kubelet reads every
   * file whose name does not start with a dot.
   */
  private static List<String> othersOn(NodeShell node) {
    return RequiredCommand.list(node, KubeadmFiles.MANIFESTS, ".+")
        .filter(file -> isOther(file) && RequiredCommand.isFile(node, file))
        .toList();
  }

  /** True for the path of such a manifest. */
  static boolean isOther(String path) {
    return path.matches(KubeadmFiles.MANIFESTS + "/(?!" + COMPONENTS + "\\.yaml$)[^./][^/]*");
  }

  /** The paths on the node that a manifest mounts, without the volumes that kubeadm writes. */
  static Stream<String> operatorsVolumes(String file, byte[] content) {
    JsonNode manifest;
    try {
      manifest =
          ConfigurationFile.parse("kubelet", file, new String(content, StandardCharsets.UTF_8));
    } catch (UnexpectedContent notYaml) {
      // The kubelet ignores such a file too.
      return Stream.empty();
    }
    Map<String, String> folders = new HashMap<>();
    manifest
        .at("/spec/volumes")
        .forEach(
            each -> folders.put(each.path("name").asText(), each.at("/hostPath/path").asText()));
    return manifest.findValues("volumeMounts").stream()
        .flatMap(JsonNode::valueStream)
        .filter(
            each -> isOther(file) || !each.path("name").asText().matches(ManualFields.OWN_VOLUMES))
        .filter(each -> folders.getOrDefault(each.path("name").asText(), "").startsWith("/"))
        .map(
            each ->
                Path.of(folders.get(each.path("name").asText()), each.path("subPath").asText())
                    .toString());
  }
}
