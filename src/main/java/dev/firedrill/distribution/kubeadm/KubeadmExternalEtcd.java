package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.distribution.ExternalEtcd;
import dev.firedrill.distribution.Signers;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * etcd as in "Set up a High Availability etcd Cluster with kubeadm" of the Kubernetes
 * documentation: a kubelet without an API server runs it as a static pod. Each machine has the key
 * of etcd's CA, so that the loss of one machine does not lose the key.
 */
final class KubeadmExternalEtcd implements ExternalEtcd {

  private static final String CONFIGURATION = KubeadmBootstrap.CONFIGURATION;
  private static final String MANIFEST = "/etcd.yaml";
  private static final List<String> CERTIFICATES =
      List.of(
          "etcd-ca",
          "etcd-server",
          "etcd-peer",
          "etcd-healthcheck-client",
          "apiserver-etcd-client");

  /** Without an API server, a kubelet can only serve its own machine. */
  private static final String STANDALONE =
      """
      apiVersion: kubelet.config.k8s.io/v1beta1
      kind: KubeletConfiguration
      address: 127.0.0.1
      authentication: {anonymous: {enabled: false}, webhook: {enabled: false}}
      authorization: {mode: AlwaysAllow}
      containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
      staticPodPath: /etc/kubernetes/manifests
      """;

  private static final String MEMBER =
      """
      apiVersion: kubeadm.k8s.io/%1$s
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: %2$s}
      nodeRegistration: {name: %3$s, criSocket: unix:///run/containerd/containerd.sock}
      ---
      apiVersion: kubeadm.k8s.io/%1$s
      kind: ClusterConfiguration
      kubernetesVersion: %4$s
      certificatesDir: %5$s
      etcd: {local: {dataDir: %6$s, extraArgs: %7$s}}
      """;

  /** Replaces the unit file of kubeadm, with which a kubelet needs an API server. */
  private static final String UNIT =
      "/etc/systemd/system/kubelet.service.d/20-etcd-service-manager.conf";

  private static final String SERVICE =
      """
      [Service]
      ExecStart=
      ExecStart=/usr/bin/kubelet --config=%s
      Restart=always
      """
          .formatted(KubeadmFiles.KUBELET_CONFIGURATION);

  /** The flags that kubeadm writes depending on the version of etcd. */
  private static final Pattern OF_VERSION =
      Pattern.compile(
          "--(experimental-initial-corrupt-check=.*|experimental-watch-progress-notify-interval=.*"
              + "|feature-gates=InitialCorruptCheck=true|watch-progress-notify-interval=5s)");

  /** The image of etcd from Kubernetes, in any registry. */
  private static final Pattern IMAGE = Pattern.compile("(.*/etcd):[\\d.]+-\\d+");

  /** The manifest of the operator while kubeadm replaces it. */
  private static final String BEFORE = KubeadmFiles.KUBERNETES + "/firedrill-etcd-before.yaml";

  /** An interrupted installation leaves the kubelet stopped. */
  @Override
  public boolean isInstalled(NodeShell machine) {
    return StaticPod.find(machine, NodeFiles.ETCD).isPresent()
        && machine.run(Systemctl.isActive("kubelet")).succeeded();
  }

  @Override
  public void install(Signers signers, NodeShell shell, Machine machine, List<String> members) {
    // An earlier attempt may have left a kubelet that would start the member now.
    RequiredCommand.run(shell, Systemctl.stop("kubelet"));
    String authority = NodeFiles.on(shell).etcdPki() + "/ca";
    NodeShell signer = signers.of(authority);
    if (!signer.node().equals(shell.node())) {
      copy(signer, authority + ".crt", shell, authority + ".crt");
      copy(signer, authority + ".key", shell, authority + ".key");
    }
    Map<String, String> flags = new TreeMap<>();
    flags.put("initial-cluster", String.join(",", members));
    flags.put("initial-cluster-state", "new");
    configured(
        shell,
        member(shell, machine, flags),
        () -> {
          createCertificates(shell);
          RequiredCommand.run(shell, Kubeadm.initPhase(CONFIGURATION, "etcd", "local"));
        });
    RequiredCommand.run(shell, RequiredCommand.makeFolder(KubeadmFiles.STOPPED));
    RequiredCommand.run(
        shell,
        RequiredCommand.move(KubeadmFiles.MANIFESTS + MANIFEST, KubeadmFiles.STOPPED + MANIFEST));
    write(
        shell,
        KubeadmFiles.KUBELET_CONFIGURATION,
        STANDALONE + KubeadmConfiguration.of(shell).kubelet());
    write(shell, UNIT, SERVICE);
    RequiredCommand.run(shell, Systemctl.daemonReload());
    RequiredCommand.run(shell, Systemctl.restart("kubelet"));
  }

  @Override
  public void connect(NodeShell member, NodeShell controlPlane) {
    NodeFiles from = NodeFiles.on(member);
    String pki = NodeFiles.on(controlPlane).pki();
    copy(member, from.etcdPki() + "/ca.crt", controlPlane, pki + "/etcd/ca.crt");
    for (String file : List.of("/apiserver-etcd-client.crt", "/apiserver-etcd-client.key")) {
      copy(member, from.pki() + file, controlPlane, pki + file);
    }
  }

  @Override
  public void upgrade(NodeShell shell, Machine machine) {
    if (!RequiredCommand.exists(shell, BEFORE)) {
      shell.write(BEFORE, shell.read(StaticPod.require(shell, NodeFiles.ETCD).file()), "0600");
    }
    // Otherwise the old kubelet restarts the member too.
    RequiredCommand.run(shell, Systemctl.stop("kubelet"));
    configured(
        shell,
        member(shell, machine, Map.of()),
        () -> RequiredCommand.run(shell, Kubeadm.initPhase(CONFIGURATION, "etcd", "local")));
    StaticPod written = StaticPod.require(shell, NodeFiles.ETCD);
    Pod upgraded = upgraded(StaticPod.parse(BEFORE, shell.read(BEFORE)), written);
    shell.write(
        written.file(), Serialization.asYaml(upgraded).getBytes(StandardCharsets.UTF_8), "0600");
    RequiredCommand.run(shell, RequiredCommand.remove(BEFORE));
    RequiredCommand.run(shell, Systemctl.restart("kubelet"));
  }

  /** The pod of the operator, with the version that kubeadm wrote and the flags of that version. */
  static Pod upgraded(StaticPod before, StaticPod written) {
    Container etcd = before.container();
    String image = written.container().getImage();
    Matcher own = IMAGE.matcher(etcd.getImage());
    Predicate<String> ofVersion = OF_VERSION.asMatchPredicate();
    List<String> kept =
        Stream.concat(etcd.getCommand().stream(), etcd.getArgs().stream())
            .filter(ofVersion.negate())
            .toList();
    Stream<String> added =
        written.container().getCommand().stream()
            .filter(ofVersion)
            .filter(flag -> kept.stream().noneMatch(each -> each.startsWith(flag.split("=")[0])));
    return new PodBuilder(before.pod())
        .editSpec()
        .editFirstContainer()
        .withImage(own.matches() ? own.group(1) + image.substring(image.lastIndexOf(':')) : image)
        .withCommand(Stream.concat(kept.stream(), added).toList())
        .withArgs(List.of())
        .endContainer()
        .endSpec()
        .build();
  }

  /** Creates certificates for a temporary etcd on that node, with their own CA. */
  static void createCertificates(NodeShell shell, String address, String folder) {
    configured(
        shell,
        member(
            shell,
            new Machine(shell.node(), NodeRole.ETCD, address),
            folder,
            NodeFiles.DEFAULT_DATA,
            Map.of()),
        () -> createCertificates(shell));
  }

  private static void createCertificates(NodeShell shell) {
    CERTIFICATES.forEach(
        name -> RequiredCommand.run(shell, Kubeadm.initPhase(CONFIGURATION, "certs", name)));
  }

  private static String member(NodeShell shell, Machine machine, Map<String, String> flags) {
    NodeFiles files = NodeFiles.on(shell);
    return member(shell, machine, files.pki(), files.etcdData(), flags);
  }

  /** kubeadm chooses the version of etcd by the Kubernetes version, which is its own here. */
  private static String member(
      NodeShell shell, Machine machine, String pki, String data, Map<String, String> flags) {
    KubeadmConfiguration configuration = KubeadmConfiguration.of(shell);
    return MEMBER.formatted(
        configuration.version(),
        machine.address(),
        machine.name(),
        configuration.kubeadm(),
        pki,
        data,
        configuration.arguments(flags));
  }

  private static void configured(NodeShell shell, String configuration, Runnable commands) {
    RequiredCommand.withFile(
        shell,
        CONFIGURATION,
        configuration.getBytes(StandardCharsets.UTF_8),
        () -> {
          commands.run();
          return shell;
        });
  }

  private static void copy(NodeShell from, String file, NodeShell to, String path) {
    RequiredCommand.run(to, RequiredCommand.makeFolder(path.substring(0, path.lastIndexOf('/'))));
    to.write(path, from.read(file), path.endsWith(".crt") ? "0644" : "0600");
  }

  private static void write(NodeShell shell, String path, String content) {
    RequiredCommand.run(
        shell, RequiredCommand.makeFolder(path.substring(0, path.lastIndexOf('/'))));
    shell.write(path, content.getBytes(StandardCharsets.UTF_8), "0644");
  }
}
