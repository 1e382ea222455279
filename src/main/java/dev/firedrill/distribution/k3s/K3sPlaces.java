package dev.firedrill.distribution.k3s;

import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.distribution.ServedCertificate;
import dev.firedrill.model.NodeRole;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The certificates of a k3s node, by file name: those of a server, and those of the agent, which
 * every node has. Clients of the API see another certificate, that of the k3s listener. All servers
 * share it in the Secret {@code kube-system/k3s-serving}, and each server has a copy in {@code
 * dynamic-cert.json}.
 */
final class K3sPlaces {

  /** Paths in this class start at the data folder of k3s. */
  private static final String TLS = "server/tls";

  private static final String CLIENTS = TLS + "/client-ca";
  private static final String SERVERS = TLS + "/server-ca";
  private static final String PROXY = TLS + "/request-header-ca";
  private static final String ETCD = TLS + "/etcd/server-ca";
  private static final String PEERS = TLS + "/etcd/peer-ca";

  private static final CertificatePlace API_AUTHORITY = authority("server-ca", SERVERS);

  private static List<CertificatePlace> ofServer(Flavor flavor) {
    return List.of(
        leaf("client-admin", CLIENTS),
        leaf("client-controller", CLIENTS),
        leaf("client-scheduler", CLIENTS),
        leaf("client-kube-apiserver", CLIENTS),
        leaf("client-kube-proxy", CLIENTS),
        leaf("client-" + flavor + "-controller", CLIENTS),
        leaf("client-" + flavor + "-cloud-controller", CLIENTS),
        leaf("client-supervisor", CLIENTS),
        leaf("client-auth-proxy", PROXY),
        leaf("serving-kube-apiserver", SERVERS),
        leaf("etcd/client", ETCD),
        leaf("etcd/server-client", ETCD),
        leaf("etcd/peer-server-client", PEERS),
        new CertificatePlace(flavor + ".yaml", flavor.kubeconfig(), CLIENTS, Kind.KUBECONFIG),
        new CertificatePlace(
            "dynamic-cert", TLS + "/dynamic-cert.json", SERVERS, Kind.SELF_RENEWED),
        authority("client-ca", CLIENTS),
        API_AUTHORITY,
        authority("request-header-ca", PROXY),
        authority("etcd/server-ca", ETCD),
        authority("etcd/peer-ca", PEERS));
  }

  private static List<CertificatePlace> ofAgent(Flavor flavor) {
    return List.of(
        agent("client-kubelet", "client-kubelet", CLIENTS, Kind.AGENT_CLIENT),
        agent("agent/client-kube-proxy", "client-kube-proxy", CLIENTS, Kind.LEAF),
        agent(
            "agent/client-" + flavor + "-controller",
            "client-" + flavor + "-controller",
            CLIENTS,
            Kind.LEAF),
        agent("serving-kubelet", "serving-kubelet", SERVERS, Kind.AGENT_SERVING),
        agent("agent/client-ca", "client-ca", CLIENTS, Kind.AUTHORITY),
        agent("agent/server-ca", "server-ca", SERVERS, Kind.AUTHORITY));
  }

  static final ServedCertificate KUBELET = new ServedCertificate("kubelet", 10250);

  /** Controller managers and the scheduler create their serving certificates at each start. */
  private static List<ServedCertificate> servedByServer(Flavor flavor) {
    return List.of(
        new ServedCertificate(flavor.toString(), flavor.supervisorPort()),
        new ServedCertificate("kube-apiserver", flavor == Flavor.RKE2 ? 6443 : 6444),
        new ServedCertificate("etcd", 2379),
        new ServedCertificate("etcd peer", 2380),
        new ServedCertificate("etcd http", 2382),
        new ServedCertificate("kube-controller-manager", 10257),
        new ServedCertificate("cloud-controller-manager", 10258),
        new ServedCertificate("kube-scheduler", 10259),
        KUBELET);
  }

  private K3sPlaces() {}

  static List<String> names(Flavor flavor) {
    return of(flavor, NodeRole.CONTROL_PLANE)
        .filter(CertificatePlace::canExpire)
        .map(CertificatePlace::name)
        .toList();
  }

  static List<CertificatePlace> of(K3sFiles paths, NodeRole role) {
    return of(paths.flavor(), role).map(place -> below(paths, place)).toList();
  }

  private static Stream<CertificatePlace> of(Flavor flavor, NodeRole role) {
    return role == NodeRole.CONTROL_PLANE
        ? Stream.concat(ofServer(flavor).stream(), ofAgent(flavor).stream())
        : ofAgent(flavor).stream();
  }

  static CertificatePlace apiAuthority(K3sFiles paths) {
    return below(paths, API_AUTHORITY);
  }

  private static CertificatePlace below(K3sFiles paths, CertificatePlace place) {
    Path data = Path.of(paths.data());
    return new CertificatePlace(
        place.name(),
        data.resolve(place.file()).toString(),
        data.resolve(place.authority()).toString(),
        place.kind());
  }

  static List<ServedCertificate> served(Flavor flavor, NodeRole role) {
    return role == NodeRole.CONTROL_PLANE ? servedByServer(flavor) : List.of(KUBELET);
  }

  private static CertificatePlace leaf(String name, String authority) {
    return new CertificatePlace(name, TLS + "/" + name + ".crt", authority, Kind.LEAF);
  }

  /** The prefix in some names distinguishes them from certificates of the server. */
  private static CertificatePlace agent(String name, String file, String authority, Kind kind) {
    return new CertificatePlace(name, "agent/" + file + ".crt", authority, kind);
  }

  private static CertificatePlace authority(String name, String file) {
    return new CertificatePlace(name, file + ".crt", file, Kind.AUTHORITY);
  }
}
