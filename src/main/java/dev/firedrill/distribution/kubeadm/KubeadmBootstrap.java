package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SecretOutput;
import dev.firedrill.distribution.Bootstrap;
import dev.firedrill.distribution.JoinTicket;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.model.Subnet;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Creates clusters with {@code kubeadm init} and {@code kubeadm join}. Secrets are written to a
 * temporary file that only root can read, never to a command line.
 */
final class KubeadmBootstrap implements Bootstrap {

  /** Written after a successful init or join. */
  private static final String JOINED = KubeadmFiles.KUBERNETES + "/.firedrill-joined";

  static final String CONFIGURATION = "/run/firedrill-kubeadm.yaml";

  /** A folder that does not exist; kubeadm would delete the certificates in it. */
  private static final String NOWHERE = "/run/firedrill-no-certificates";

  /** The default pod network in images with the layout of kindest/node. */
  private static final String NETWORK = "/kind/manifests/default-cni.yaml";

  @Override
  public boolean hasJoined(NodeShell node) {
    return RequiredCommand.exists(node, JOINED);
  }

  @Override
  public boolean reset(NodeShell node) {
    boolean begun =
        RequiredCommand.exists(node, NodeFiles.on(node).pki() + "/ca.crt") || isBegun(node);
    if (begun) {
      RequiredCommand.run(node, Kubeadm.reset());
      // The bridge keeps the old pod subnet, with which no pod starts after the next join.
      if (RequiredCommand.exists(node, "/sys/class/net/cni0")) {
        RequiredCommand.run(node, Command.of("ip", "link", "delete", "cni0"));
      }
      RequiredCommand.run(node, RequiredCommand.remove(JOINED));
    }
    return begun;
  }

  @Override
  public List<String> leftovers(NodeShell node) {
    return Stream.of(
            KubeadmFiles.KUBERNETES,
            KubeadmFiles.KUBERNETES + "/pki",
            KubeadmFiles.MANIFESTS,
            NodeFiles.DEFAULT_DATA,
            "/etc/cni/net.d",
            "/root/.kube")
        .flatMap(folder -> RequiredCommand.list(node, folder, "(?!(pki|manifests)$).+"))
        .toList();
  }

  private static boolean isBegun(NodeShell node) {
    return RequiredCommand.exists(node, KubeadmFiles.MANIFESTS + "/etcd.yaml")
        || RequiredCommand.exists(node, KubeadmFiles.KUBELET_CONF);
  }

  @Override
  public void initialise(NodeShell first, Topology topology, Version version) {
    Machine machine = topology.machine(topology.firstControlPlane());
    KubeadmConfiguration configuration = KubeadmConfiguration.of(first);
    init(first, key -> configuration.init(topology, machine, version, key));
  }

  @Override
  public void rebuild(
      NodeShell node,
      Machine machine,
      Topology topology,
      Version version,
      Map<String, byte[]> saved) {
    Optional<String> encryption =
        Optional.of(new KubeadmEncryption().file(node))
            .filter(file -> RequiredCommand.exists(node, file));
    if (isBegun(node)) {
      RequiredCommand.run(node, Kubeadm.resetKeepingState(NOWHERE));
    }
    KubeadmConfiguration configuration = KubeadmConfiguration.of(node);
    SavedSettings settings = new SavedSettings(saved, machine);
    settings.writeFiles(node);
    init(
        node,
        key ->
            settings.addTo(configuration.initAround(topology, machine, version, key, encryption)));
  }

  private static void init(NodeShell shell, UnaryOperator<String> configuration) {
    String key = SecretOutput.printedBy(shell, Kubeadm.certificateKey());
    configured(shell, configuration.apply(key), Kubeadm.init(CONFIGURATION).hiding(key));
    markJoined(shell);
  }

  static void markJoined(NodeShell shell) {
    shell.write(JOINED, new byte[0], "0600");
  }

  @Override
  public JoinTicket issueTicket(NodeShell controlPlane, NodeRole role) {
    String token = SecretOutput.printedBy(controlPlane, Kubeadm.tokenCreate());
    String caHash = caHash(controlPlane.read(NodeFiles.on(controlPlane).pki() + "/ca.crt"));
    if (role == NodeRole.WORKER) {
      return new KubeadmTicket(token, caHash, "");
    }
    String key = SecretOutput.printedBy(controlPlane, Kubeadm.certificateKey());
    String cluster = clusterConfiguration(controlPlane);
    configured(
        controlPlane,
        KubeadmConfiguration.of(controlPlane).certificateKey(key, cluster),
        Kubeadm.uploadCertificates(CONFIGURATION).hiding(key));
    return new KubeadmTicket(token, caHash, key);
  }

  /** The cluster configuration from the API. */
  static String clusterConfiguration(NodeShell controlPlane) {
    return RequiredCommand.run(
        controlPlane,
        Command.of(
            "kubectl",
            "--kubeconfig",
            KubeadmFiles.ADMIN_CONF,
            "--namespace",
            "kube-system",
            "get",
            "configmap",
            "kubeadm-config",
            "--output",
            "jsonpath={.data.ClusterConfiguration}"));
  }

  @Override
  public void join(NodeShell node, Machine machine, Topology topology, JoinTicket ticket) {
    KubeadmTicket issued = KubeadmTicket.of(ticket);
    configured(
        node,
        KubeadmConfiguration.of(node).join(topology, machine, issued),
        Kubeadm.join(CONFIGURATION).hiding(issued.token()));
    markJoined(node);
  }

  @Override
  public Optional<String> networkManifest(NodeShell controlPlane, String podSubnet) {
    return Optional.of(
        new String(controlPlane.read(NETWORK), StandardCharsets.UTF_8)
            .replace("\"Network\": \"{{ .PodSubnet }}\"", flannel(Subnet.parseStack(podSubnet)))
            .replace("{{ .PodSubnet }}", podSubnet)
            .replace("{{.PodSubnet}}", podSubnet));
  }

  /** The networks in the configuration of flannel, which uses only IPv4 by default. */
  private static String flannel(List<Subnet> pods) {
    List<String> settings = new ArrayList<>();
    if (pods.stream().allMatch(Subnet::isIpv6)) {
      settings.add("\"EnableIPv4\": false");
    }
    pods.forEach(
        each ->
            settings.add(
                (each.isIpv6()
                        ? "\"EnableIPv6\": true, \"IPv6Network\": \"%s\""
                        : "\"Network\": \"%s\"")
                    .formatted(each)));
    return String.join(", ", settings);
  }

  private static void configured(NodeShell shell, String configuration, Command command) {
    RequiredCommand.withFile(
        shell,
        CONFIGURATION,
        configuration.getBytes(StandardCharsets.UTF_8),
        () -> RequiredCommand.run(shell, command));
  }

  /** The digest of the public key of the CA, in the format of kubeadm. */
  private static String caHash(byte[] pem) {
    try {
      byte[] key =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(pem))
              .getPublicKey()
              .getEncoded();
      return "sha256:" + Sha256.hex(key);
    } catch (CertificateException e) {
      throw new IllegalStateException("the CA of the cluster is not a certificate", e);
    }
  }

  @Override
  public List<String> namedFiles(NodeShell controlPlane) {
    return SavedSettings.PROGRAMS.stream()
        .flatMap(program -> StaticPod.find(controlPlane, program).stream())
        .flatMap(pod -> NamedFiles.on(controlPlane, pod).keySet().stream())
        .toList();
  }

  @Override
  public void expire(KubernetesClient client, JoinTicket ticket, boolean token) {
    client
        .secrets()
        .inNamespace("kube-system")
        .withName(
            token
                ? "bootstrap-token-" + KubeadmTicket.of(ticket).token().split("\\.")[0]
                : "kubeadm-certs")
        .delete();
  }
}
