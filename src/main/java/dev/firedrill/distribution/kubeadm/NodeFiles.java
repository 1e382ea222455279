package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where a node keeps the files for which kubeadm has settings: certificates, the data of etcd, the
 * kubelet's credentials. The answers come from the manifests of the control plane, from
 * kubelet.conf and from the kubelet's configuration. On a machine without these files, for example
 * before kubeadm has run, they are kubeadm's defaults.
 */
final class NodeFiles {

  static final String API_SERVER = "kube-apiserver";
  static final String ETCD = "etcd";

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  static final String DEFAULT_PKI = KubeadmFiles.KUBERNETES + "/pki";

  /** The data folder of etcd unless a flag names another. */
  static final String DEFAULT_DATA = "/var/lib/etcd";

  private final NodeShell node;
  private final Map<String, Optional<StaticPod>> pods = new HashMap<>();
  private final List<ComponentSettings> kubelet = new ArrayList<>();

  private NodeFiles(NodeShell node) {
    this.node = node;
  }

  /** Reads the files of that node when they are needed, each one once. */
  static NodeFiles on(NodeShell node) {
    return new NodeFiles(node);
  }

  /** The file or folder that a component's flag names; empty without such a component or flag. */
  Optional<String> path(String component, String flag) {
    return pod(component).flatMap(pod -> pod.path(flag));
  }

  private Optional<StaticPod> pod(String component) {
    return pods.computeIfAbsent(component, name -> StaticPod.find(node, name));
  }

  /** The folder of the certificates; {@code certificatesDir} in kubeadm's configuration. */
  String pki() {
    // Operators often set client-ca-file to a bundle of their own.
    return path(API_SERVER, "kubelet-client-certificate")
        .filter(file -> file.endsWith("/apiserver-kubelet-client.crt"))
        .or(() -> path(API_SERVER, "client-ca-file"))
        .or(this::kubeletsAuthority)
        .or(() -> path(ETCD, "trusted-ca-file").map(NodeFiles::folder))
        .map(NodeFiles::folder)
        .orElse(DEFAULT_PKI);
  }

  /** The folder of etcd's certificates. */
  String etcdPki() {
    return path(ETCD, "trusted-ca-file")
        .or(() -> path(API_SERVER, "etcd-cafile"))
        .map(NodeFiles::folder)
        .orElseGet(() -> pki() + "/etcd");
  }

  /** True for a control plane node without etcd, and for a machine that only has etcd. */
  boolean hasExternalEtcd() {
    return pod(API_SERVER).isPresent() != pod(ETCD).isPresent();
  }

  /** True for a machine of external etcd. */
  boolean hasOnlyEtcd() {
    return pod(API_SERVER).isEmpty() && pod(ETCD).isPresent();
  }

  /** The folder with the data of the etcd member. */
  String etcdData() {
    return path(ETCD, "data-dir").orElse(DEFAULT_DATA);
  }

  /** The client certificate with which the node itself checks etcd, as files on the node. */
  Etcd.Credentials etcdCredentials() {
    return credentials(etcdPki());
  }

  /** The same in a folder of another path, for example inside the container of etcd. */
  static Etcd.Credentials credentials(String folder) {
    return new Etcd.Credentials(
        folder + "/ca.crt", folder + "/healthcheck-client.crt", folder + "/healthcheck-client.key");
  }

  private Optional<String> kubeletsAuthority() {
    return read(KubeadmFiles.KUBELET_CONFIGURATION)
        .map(configuration -> configuration.at("/authentication/x509/clientCAFile").asText())
        .filter(file -> !file.isEmpty());
  }

  /**
   * The file with the client certificate of the kubelet: kubelet.conf itself if the certificate is
   * embedded there, as old releases of kubeadm did.
   */
  String kubeletClient() {
    Optional<JsonNode> user =
        read(KubeadmFiles.KUBELET_CONF).map(kubeconfig -> kubeconfig.at("/users/0/user"));
    if (user.filter(each -> each.has("client-certificate-data")).isPresent()) {
      return KubeadmFiles.KUBELET_CONF;
    }
    return user.map(each -> each.path("client-certificate").asText())
        .filter(file -> !file.isEmpty())
        .orElse(KubeadmFiles.KUBELET_CLIENT);
  }

  /**
   * The file with the serving certificate of the kubelet: one that it rotates, one of the operator,
   * or a self-signed one ("Enabling signed kubelet serving certificates").
   */
  String kubeletServing() {
    if (kubelet.isEmpty()) {
      kubelet.addAll(KubeadmSettings.kubelet(node));
    }
    String folder =
        KubeadmSettings.effective(kubelet, "", "cert-dir").orElse(KubeadmFiles.KUBELET_PKI);
    String rotates =
        KubeadmSettings.effective(kubelet, "serverTLSBootstrap", "rotate-server-certificates")
            .orElse("false");
    String own = KubeadmSettings.effective(kubelet, "tlsCertFile", "tls-cert-file").orElse("");
    if (!rotates.equals("false")) {
      return folder + "/kubelet-server-current.pem";
    }
    return own.isEmpty()
        ? folder + "/kubelet.crt"
        : Path.of(KubeadmFiles.KUBELET_CONFIGURATION).resolveSibling(own).toString();
  }

  private Optional<JsonNode> read(String file) {
    Optional<byte[]> content = RequiredCommand.readIfPresent(node, file);
    if (content.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(YAML.readTree(content.get()));
    } catch (IOException e) {
      throw UnexpectedContent.on(
          node.node(), file, "YAML", "another content", "restore this file from a backup");
    }
  }

  private static String folder(String file) {
    return file.substring(0, file.lastIndexOf('/'));
  }
}
