package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Backup;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Backs up etcd and the files that identify the cluster ("Operating etcd clusters" in the
 * Kubernetes documentation). etcdctl runs in the etcd container, so that the node needs no other
 * programs.
 */
final class KubeadmBackup implements Backup {

  private static final Duration LIMIT = Duration.ofMinutes(5);

  /**
   * In the data folder: the only one that the node shares with the container of etcd and that etcd
   * can write to.
   */
  private static final String FILE = "/firedrill-snapshot.db";

  /** From the ConfigMap kubeadm-config. */
  static final String CLUSTER = "/kubeadm-config/ClusterConfiguration";

  private static final String ETCD_MANIFEST = KubeadmFiles.MANIFESTS + "/etcd.yaml";

  private static final List<String> MANIFESTS =
      List.of(
          ETCD_MANIFEST,
          KubeadmFiles.API_SERVER_MANIFEST,
          KubeadmFiles.MANIFESTS + "/kube-controller-manager.yaml",
          KubeadmFiles.MANIFESTS + "/kube-scheduler.yaml");

  private static final List<String> FOLDERS =
      List.of(KubeadmFiles.KUBERNETES, "/etc/containerd", "/etc/cni/net.d");

  /** In bytes. Operators also keep snapshots and programs in these folders. */
  private static final int LARGE = 1024 * 1024;

  /** Logs, kubeadm's copies of etcd, and the public CAs of the operating system. */
  private static final String NO_CONFIGURATION =
      "/etc/.*\\.log|/etc/(kubernetes/tmp|ssl/certs|ca-certificates|pki/ca-trust)(/.*)?";

  @Override
  public Snapshot saveSnapshot(NodeShell controlPlane) {
    String container =
        Crictl.containerId(controlPlane, "etcd")
            .orElseThrow(
                () ->
                    new EtcdUnavailable(
                        "saving a snapshot of etcd: no running etcd container on node "
                            + controlPlane.node(),
                        new IllegalStateException("not running")));
    StaticPod etcd = StaticPod.require(controlPlane, NodeFiles.ETCD);
    String file = etcd.flag("data-dir").orElse(NodeFiles.DEFAULT_DATA) + FILE;
    Etcd.Credentials credentials = etcd.etcdCredentials();
    RequiredCommand.run(
        controlPlane, Crictl.exec(container, LIMIT, Etcd.snapshotSave(file, credentials)));
    String status =
        RequiredCommand.run(controlPlane, Crictl.exec(container, LIMIT, Etcd.snapshotStatus(file)));
    return Snapshot.parse(controlPlane.node(), etcd.onNode(file), status);
  }

  @Override
  public List<String> identity(NodeShell node) {
    NodeFiles files = NodeFiles.on(node);
    String pki = files.pki();
    return List.of(
        pki + "/ca.crt",
        pki + "/ca.key",
        pki + "/front-proxy-ca.crt",
        pki + "/front-proxy-ca.key",
        files.etcdPki() + "/ca.crt",
        files.etcdPki() + "/ca.key",
        pki + "/sa.pub",
        pki + "/sa.key");
  }

  @Override
  public List<String> etcdAuthority(NodeShell node) {
    String authority = NodeFiles.on(node).etcdPki() + "/ca";
    return List.of(authority + ".crt", authority + ".key");
  }

  @Override
  public List<String> keptElsewhere(NodeShell machine) {
    return new ExternalAuthorities(machine).keys();
  }

  @Override
  public List<String> serviceAccountKeys() {
    return List.of("/sa.pub", "/sa.key");
  }

  @Override
  public List<String> joinTokens() {
    return List.of();
  }

  @Override
  public SortedMap<String, byte[]> configuration(NodeShell controlPlane, NodeRole role) {
    SortedMap<String, byte[]> files = new TreeMap<>();
    leafCertificates(controlPlane, role).forEach(path -> add(controlPlane, path, files));
    files.putAll(KubeadmSettings.kubeletFiles(controlPlane));
    if (role != NodeRole.ETCD) {
      files.put(
          CLUSTER,
          KubeadmBootstrap.clusterConfiguration(controlPlane).getBytes(StandardCharsets.UTF_8));
    }
    FOLDERS.forEach(folder -> addBelow(controlPlane, folder, files));
    Function<String, Optional<byte[]>> read =
        path ->
            Optional.ofNullable(files.get(path))
                .or(() -> ReferencedFiles.on(controlPlane).apply(path));
    MANIFESTS.stream()
        .filter(files::containsKey)
        .map(path -> StaticPod.parse(path, files.get(path)))
        .forEach(pod -> files.putAll(NamedFiles.read(pod, read)));
    mounted(files).stream()
        .filter(path -> path.startsWith("/etc/"))
        .forEach(path -> addBelow(controlPlane, path, files));
    return files;
  }

  private static void addBelow(NodeShell node, String path, Map<String, byte[]> files) {
    RequiredCommand.below(node, path, "-size", "-" + LARGE + "c")
        .filter(file -> !files.containsKey(file) && !file.matches(NO_CONFIGURATION))
        .forEach(file -> add(node, file, files));
  }

  /** The paths that the operator's static pods and additional volumes mount from the node. */
  private static List<String> mounted(Map<String, byte[]> configuration) {
    return configuration.keySet().stream()
        .filter(path -> MANIFESTS.contains(path) || StaticPod.isOther(path))
        .flatMap(path -> StaticPod.operatorsVolumes(path, configuration.get(path)))
        .filter(path -> !path.matches(NO_CONFIGURATION))
        .distinct()
        .toList();
  }

  @Override
  public List<String> notSaved(Map<String, byte[]> configuration) {
    List<String> left = new ArrayList<>();
    for (String path : mounted(configuration)) {
      if (configuration.keySet().stream().noneMatch(file -> Path.of(file).startsWith(path))) {
        left.add(path);
      } else if (!path.startsWith("/etc/") && !configuration.containsKey(path)) {
        left.add("files in " + path + " that no flag names");
      }
    }
    return left;
  }

  /** With their keys. kubeadm cannot create them again if another CA issued them. */
  private static Stream<String> leafCertificates(NodeShell node, NodeRole role) {
    return new CertificatePlaces(NodeFiles.on(node))
        .of(role).stream()
            .filter(place -> place.kind() == Kind.LEAF || place.kind() == Kind.KUBECONFIG)
            .map(CertificatePlace::file)
            .flatMap(file -> Stream.of(file, file.replaceFirst("\\.crt$", ".key")))
            .distinct();
  }

  private static boolean hasExternalEtcd(Map<String, byte[]> configuration) {
    return Optional.ofNullable(configuration.get(CLUSTER))
        .map(stored -> StoredConfiguration.parse(new String(stored, StandardCharsets.UTF_8)))
        .filter(stored -> stored.etcdData().isEmpty())
        .isPresent();
  }

  private static void add(NodeShell node, String path, Map<String, byte[]> files) {
    RequiredCommand.readIfPresent(node, path).ifPresent(content -> files.put(path, content));
  }

  @Override
  public Optional<String> encryptionConfiguration(Map<String, byte[]> configuration) {
    return Optional.ofNullable(configuration.get(KubeadmFiles.API_SERVER_MANIFEST))
        .map(manifest -> StaticPod.parse(KubeadmFiles.API_SERVER_MANIFEST, manifest))
        .flatMap(pod -> pod.path(KubeadmEncryption.FLAG));
  }

  @Override
  public List<String> missingFrom(Map<String, byte[]> configuration, NodeRole role) {
    if (role == NodeRole.ETCD) {
      return configuration.containsKey(ETCD_MANIFEST) ? List.of() : List.of(ETCD_MANIFEST);
    }
    List<String> wanted = new ArrayList<>(MANIFESTS);
    if (hasExternalEtcd(configuration)) {
      wanted.remove(ETCD_MANIFEST);
    }
    wanted.add(CLUSTER);
    encryptionConfiguration(configuration).ifPresent(wanted::add);
    return wanted.stream().filter(path -> !configuration.containsKey(path)).toList();
  }

  @Override
  public String mark(NodeShell controlPlane) {
    String key = NodeFiles.on(controlPlane).pki() + "/sa.pub";
    return RequiredCommand.exists(controlPlane, key) ? Sha256.hex(controlPlane.read(key)) : "";
  }
}
