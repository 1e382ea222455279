package dev.firedrill.distribution.kubeadm;

import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The certificates of a kubeadm node, with the names of {@code kubeadm certs check-expiration}, and
 * the two certificates of the kubelet, which kubeadm does not list. super-admin.conf only exists on
 * the first control plane node.
 *
 * @param files where the node keeps them
 */
record CertificatePlaces(NodeFiles files) {

  static final Set<String> NEEDED_TO_SERVE =
      Set.of("apiserver", "apiserver-etcd-client", "etcd-server", "ca", "etcd-ca");

  /** The kubeconfigs of a control plane node. */
  static final List<String> KUBECONFIGS =
      List.of("admin.conf", "controller-manager.conf", "scheduler.conf", "super-admin.conf");

  /** The names of all certificates. */
  static final List<String> NAMES =
      List.of(
          "admin.conf",
          "controller-manager.conf",
          "scheduler.conf",
          "super-admin.conf",
          "apiserver",
          "apiserver-etcd-client",
          "apiserver-kubelet-client",
          "front-proxy-client",
          "etcd-server",
          "etcd-peer",
          "etcd-healthcheck-client",
          "ca",
          "etcd-ca",
          "front-proxy-ca",
          "kubelet-client",
          "kubelet-serving");

  /** The flags that name a certificate, by component. */
  private static final Map<String, List<String>> FLAGS =
      Map.of(
          NodeFiles.API_SERVER,
          List.of(
              "client-ca-file",
              "tls-cert-file",
              "etcd-certfile",
              "kubelet-client-certificate",
              "proxy-client-cert-file"),
          NodeFiles.ETCD,
          List.of("trusted-ca-file", "cert-file", "peer-cert-file"));

  List<CertificatePlace> of(NodeRole role) {
    if (role == NodeRole.ETCD) {
      return ofControlPlane().stream()
          .filter(place -> place.authority().equals(files.etcdPki() + "/ca"))
          .toList();
    }
    List<CertificatePlace> places =
        new ArrayList<>(
            role == NodeRole.CONTROL_PLANE ? ofControlPlane() : List.of(apiAuthority()));
    places.add(
        new CertificatePlace(
            "kubelet-client", files.kubeletClient(), files.pki() + "/ca", Kind.AGENT_CLIENT));
    places.add(
        new CertificatePlace("kubelet-serving", files.kubeletServing(), "", Kind.AGENT_SERVING));
    return places;
  }

  private List<CertificatePlace> ofControlPlane() {
    String cluster = files.pki() + "/ca";
    String etcd = files.etcdPki() + "/ca";
    String proxy = files.pki() + "/front-proxy-ca";
    List<CertificatePlace> places = new ArrayList<>();
    KUBECONFIGS.forEach(
        name -> places.add(new CertificatePlace(name, kubeconfig(name), cluster, Kind.KUBECONFIG)));
    Collections.addAll(
        places,
        ofApi("apiserver", "tls-cert-file", cluster),
        ofApi("apiserver-etcd-client", "etcd-certfile", etcd),
        ofApi("apiserver-kubelet-client", "kubelet-client-certificate", cluster),
        ofApi("front-proxy-client", "proxy-client-cert-file", proxy),
        ofEtcd("etcd-server", "cert-file", "/server.crt", etcd),
        ofEtcd("etcd-peer", "peer-cert-file", "/peer.crt", etcd),
        ofEtcd("etcd-healthcheck-client", "", "/healthcheck-client.crt", etcd),
        apiAuthority(),
        authority("etcd-ca", etcd),
        authority("front-proxy-ca", proxy));
    return places;
  }

  /** True if the API server or etcd of the node needs the file, according to its manifest. */
  boolean isNamedByManifest(CertificatePlace place) {
    return FLAGS.entrySet().stream()
        .flatMap(each -> each.getValue().stream().map(flag -> files.path(each.getKey(), flag)))
        .anyMatch(file -> file.filter(place.file()::equals).isPresent());
  }

  CertificatePlace apiAuthority() {
    return authority("ca", files.pki() + "/ca");
  }

  private CertificatePlace ofApi(String name, String flag, String authority) {
    String file =
        files.path(NodeFiles.API_SERVER, flag).orElseGet(() -> files.pki() + "/" + name + ".crt");
    return new CertificatePlace(name, file, authority, Kind.LEAF);
  }

  private CertificatePlace ofEtcd(String name, String flag, String file, String authority) {
    return new CertificatePlace(
        name,
        files.path(NodeFiles.ETCD, flag).orElseGet(() -> files.etcdPki() + file),
        authority,
        Kind.LEAF);
  }

  /** The path of a kubeconfig of a control plane node. */
  static String kubeconfig(String name) {
    return KubeadmFiles.KUBERNETES + "/" + name;
  }

  private static CertificatePlace authority(String name, String file) {
    return new CertificatePlace(name, file + ".crt", file, Kind.AUTHORITY);
  }

  /**
   * The files of the operator's own flags and the files that these name, for example SNI
   * certificates and the kubeconfigs of webhooks. Some contain no certificate.
   */
  List<CertificatePlace> additional(NodeShell node) {
    Map<String, byte[]> named = new LinkedHashMap<>();
    SavedSettings.PROGRAMS.stream()
        .flatMap(program -> StaticPod.find(node, program).stream())
        .forEach(pod -> named.putAll(NamedFiles.read(pod, ReferencedFiles.withoutKeys(node))));
    return CertificatePlace.among(named).toList();
  }
}
