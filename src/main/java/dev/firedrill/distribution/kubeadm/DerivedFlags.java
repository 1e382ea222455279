package dev.firedrill.distribution.kubeadm;

import dev.firedrill.model.HostPort;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The flags whose values kubeadm calculates from its configuration, as in {@code
 * getAPIServerCommand}, {@code getControllerManagerCommand} and {@code getEtcdCommand}.
 */
final class DerivedFlags {

  /** An upgrade reads the address of the node from this annotation, not from the flags. */
  private static final String ENDPOINT =
      "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";

  private static final Map<String, String> FILES =
      Map.of(
          "client-ca-file", "ca.crt",
          "root-ca-file", "ca.crt",
          "tls-cert-file", "apiserver.crt",
          "tls-private-key-file", "apiserver.key",
          "kubelet-client-certificate", "apiserver-kubelet-client.crt",
          "proxy-client-cert-file", "front-proxy-client.crt",
          "requestheader-client-ca-file", "front-proxy-ca.crt",
          "service-account-key-file", "sa.pub",
          "service-account-signing-key-file", "sa.key",
          "service-account-private-key-file", "sa.key");

  private DerivedFlags() {}

  /** The values by flag. A flag has the same value in each component that kubeadm gives it to. */
  static Map<String, String> of(StoredConfiguration stored, StaticPod apiServer) {
    Map<String, String> flags = new HashMap<>();
    String pki = stored.text("/certificatesDir").orElse(NodeFiles.DEFAULT_PKI);
    FILES.forEach((flag, file) -> flags.put(flag, Path.of(pki, file).toString()));
    flags.put("requestheader-allowed-names", "front-proxy-client");
    flags.put(
        "service-account-issuer",
        "https://kubernetes.default.svc."
            + stored.text("/networking/dnsDomain").orElse("cluster.local"));
    stored
        .text("/networking/serviceSubnet")
        .ifPresent(subnet -> flags.put("service-cluster-ip-range", subnet));
    stored.text("/networking/podSubnet").ifPresent(subnet -> flags.put("cluster-cidr", subnet));
    Optional.ofNullable(apiServer.pod().getMetadata())
        .map(metadata -> metadata.getAnnotations().get(ENDPOINT))
        .ifPresent(endpoint -> flags.putAll(addresses(endpoint)));
    stored
        .arguments(NodeFiles.ETCD, "advertise-client-urls")
        .forEach(urls -> flags.put("etcd-servers", urls));
    if (!stored.externalEtcd().isEmpty()) {
      flags.put("etcd-servers", String.join(",", stored.externalEtcd()));
    }
    return flags;
  }

  private static Map<String, String> addresses(String endpoint) {
    String address = HostPort.host(endpoint);
    String loopback = HostPort.loopback(address);
    String etcd = HostPort.https(loopback, 2379);
    return Map.of(
        "advertise-address",
        address,
        "secure-port",
        String.valueOf(HostPort.port(endpoint)),
        "etcd-servers",
        etcd,
        "listen-client-urls",
        etcd + "," + HostPort.https(address, 2379),
        "listen-metrics-urls",
        "http://" + HostPort.of(loopback, 2381));
  }
}
