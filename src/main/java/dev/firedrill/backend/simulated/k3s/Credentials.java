package dev.firedrill.backend.simulated.k3s;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.pki.Authority;
import dev.firedrill.backend.simulated.pki.IssuedCertificate;
import dev.firedrill.backend.simulated.pki.Keys;
import dev.firedrill.backend.simulated.pki.Kubeconfig;
import dev.firedrill.backend.simulated.pki.Pem;
import dev.firedrill.backend.simulated.pki.Subject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The certificates and kubeconfigs of a machine. Creates missing CAs. Each start renews
 * certificates that expire within 90 days or lack a name.
 */
final class Credentials {

  /** The CAs that all servers share. Joining servers receive them. */
  private static final List<String> AUTHORITIES =
      List.of("client-ca", "server-ca", "request-header-ca", "etcd/server-ca", "etcd/peer-ca");

  static final String KEY_OF_ACCOUNTS = "service.key";
  private static final Duration RENEWED_BEFORE = Duration.ofDays(90);
  private static final String LOCAL_API = "https://127.0.0.1:6443";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Machine machine;
  private final Layout layout;
  private final Files files;
  private final Keys keys;
  private final Instant now;

  Credentials(Machine machine, Keys keys, Instant now) {
    this.machine = machine;
    this.layout = Layout.of(machine);
    this.files = machine.files();
    this.keys = keys;
    this.now = now;
  }

  /** Creates the missing CAs. */
  void makeAuthorities() {
    for (String name : AUTHORITIES) {
      if (!files.exists(layout.tls() + name + ".crt")) {
        String called = layout + "-" + name.replace('/', '-') + "@" + now.getEpochSecond();
        write(
            layout.tls() + name,
            Authority.create(keys, called, now, Authority.AUTHORITY_VALIDITY).asIssued());
      }
    }
    if (!files.exists(layout.tls() + KEY_OF_ACCOUNTS)) {
      IssuedCertificate pair =
          Authority.create(keys, "service", now, Authority.AUTHORITY_VALIDITY).asIssued();
      files.write(layout.tls() + KEY_OF_ACCOUNTS, pair.keyPem());
    }
  }

  /** The bootstrap data for joining servers, which k3s also stores in etcd. */
  byte[] shared() {
    Map<String, String> shared = new TreeMap<>();
    List<String> names = new ArrayList<>(List.of(KEY_OF_ACCOUNTS));
    AUTHORITIES.forEach(name -> names.addAll(List.of(name + ".crt", name + ".key")));
    names.forEach(
        name -> files.text(layout.tls() + name).ifPresent(text -> shared.put(name, text)));
    try {
      return JSON.writeValueAsBytes(shared);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("texts can be written as JSON", e);
    }
  }

  /** Writes the bootstrap data of another server or of etcd to the disk. */
  void take(byte[] shared) {
    try {
      JSON.readTree(shared)
          .properties()
          .forEach(each -> files.write(layout.tls() + each.getKey(), each.getValue().asText()));
    } catch (IOException e) {
      throw new UncheckedIOException("bootstrap data that is no JSON", e);
    }
  }

  /** The CA with which joining machines verify the API. */
  String apiAuthority() {
    return files.text(layout.tls() + "server-ca.crt").orElse("");
  }

  /** Creates the leaf certificates and kubeconfigs of a server. */
  void makeServers(Configuration configuration) {
    String node = machine.name().value();
    client("client-admin", Subject.client("system:admin", "system:masters"));
    client(
        "client-supervisor", Subject.client("system:" + layout + "-supervisor", "system:masters"));
    client("client-controller", Subject.client("system:kube-controller-manager"));
    client("client-scheduler", Subject.client("system:kube-scheduler"));
    client("client-kube-apiserver", Subject.client("system:apiserver", "system:masters"));
    client("client-kube-proxy", Subject.client("system:kube-proxy"));
    client("client-" + layout + "-controller", Subject.client("system:" + layout + "-controller"));
    client(
        "client-" + layout + "-cloud-controller",
        Subject.client(layout + "-cloud-controller-manager"));
    leaf(
        layout.tls() + "client-auth-proxy",
        "request-header-ca",
        Subject.client("system:auth-proxy"));
    leaf(layout.tls() + "serving-kube-apiserver", "server-ca", api(configuration, node));
    leaf(layout.tls() + "etcd/client", "etcd/server-ca", Subject.client("etcd-client"));
    leaf(layout.tls() + "etcd/server-client", "etcd/server-ca", member(node, "etcd-server"));
    leaf(layout.tls() + "etcd/peer-server-client", "etcd/peer-ca", member(node, "etcd-peer"));
    makeListener(api(configuration, node));
    files.write(
        machine.places().adminKubeconfig(),
        kubeconfig(
                LOCAL_API,
                apiAuthority(),
                text(files, layout.tls() + "client-admin.crt"),
                text(files, layout.tls() + "client-admin.key"))
            .yaml());
    for (String user : List.of("admin", "supervisor", "controller", "scheduler")) {
      ofServer(user, "client-" + user);
    }
    ofServer("cloud-controller", "client-" + layout + "-cloud-controller");
  }

  private void ofServer(String user, String client) {
    write(
        layout.credentials() + user + ".kubeconfig",
        LOCAL_API,
        layout.tls() + "server-ca.crt",
        layout.tls() + client);
  }

  /** Creates the certificate of k3s' listener, which serves all clients. */
  private void makeListener(Subject subject) {
    if (files.exists(layout.listener()) && !files.exists(layout.renewListener())) {
      return;
    }
    IssuedCertificate issued = issue(files, "server-ca", subject);
    Map<String, Object> secret =
        Map.of(
            "data",
            Map.of("tls.crt", bytes(issued.certificatePem()), "tls.key", bytes(issued.keyPem())));
    try {
      files.write(layout.listener(), JSON.writeValueAsBytes(secret));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("bytes can be written as JSON", e);
    }
    files.delete(layout.renewListener());
  }

  private static byte[] bytes(String pem) {
    return pem.getBytes(StandardCharsets.US_ASCII);
  }

  /**
   * Creates the credentials of the machine's node, signed by a server's CAs.
   *
   * @param server the disk of the signing server
   * @param api the URL of the API for the node
   * @param dns the address of the cluster's DNS
   */
  void makeNodes(Files server, String api, String dns) {
    String node = machine.name().value();
    files.write(layout.agent() + "/client-ca.crt", text(server, layout.tls() + "client-ca.crt"));
    files.write(layout.agent() + "/server-ca.crt", text(server, layout.tls() + "server-ca.crt"));
    node(server, "client-kubelet", Subject.client("system:node:" + node, "system:nodes"));
    copyFromServer(server, "client-kube-proxy");
    copyFromServer(server, "client-" + layout + "-controller");
    Subject serving =
        Subject.server(node, List.of(node, "localhost"), List.of("127.0.0.1", machine.address()));
    write(machine.places().kubeletServing(), issue(server, "server-ca", serving));
    ofAgent("kubelet", api, "client-kubelet");
    ofAgent("kubeproxy", api, "client-kube-proxy");
    ofAgent(layout + "controller", api, "client-" + layout + "-controller");
    files.write(
        machine.places().kubeletConfiguration(),
        "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nclusterDNS: [%s]\n"
            .formatted(dns));
  }

  private Subject api(Configuration configuration, String node) {
    List<String> names =
        new ArrayList<>(
            List.of(
                node,
                "localhost",
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                "kubernetes.default.svc.cluster.local"));
    List<String> addresses =
        new ArrayList<>(List.of("127.0.0.1", machine.address(), configuration.apiService()));
    for (String each : configuration.names()) {
      List<String> list = each.matches("[0-9.]+") ? addresses : names;
      if (!list.contains(each)) {
        list.add(each);
      }
    }
    return Subject.server(layout.toString(), names, addresses);
  }

  private Subject member(String node, String name) {
    List<String> addresses = List.of("127.0.0.1", "::1", machine.address());
    return Subject.server(name, List.of("localhost", node), addresses).alsoClient();
  }

  private void client(String name, Subject subject) {
    leaf(layout.tls() + name, "client-ca", subject);
  }

  private void leaf(String path, String authority, Subject subject) {
    Optional<X509Certificate> there = files.read(path + ".crt").map(Pem::certificate);
    if (there.filter(each -> isGood(each, subject)).isEmpty()) {
      write(path, issue(files, authority, subject));
    }
  }

  private boolean isGood(X509Certificate certificate, Subject wanted) {
    Subject named = Subject.of(certificate);
    return certificate.getNotAfter().toInstant().isAfter(now.plus(RENEWED_BEFORE))
        && named.dnsNames().containsAll(wanted.dnsNames())
        && addresses(named).containsAll(addresses(wanted));
  }

  /** The IPv4 addresses. IPv6 addresses have several notations. */
  private static List<String> addresses(Subject subject) {
    return subject.addresses().stream().filter(each -> !each.contains(":")).toList();
  }

  /** An agent requests this certificate from its server at each start. */
  private void node(Files server, String name, Subject subject) {
    write(layout.agent() + "/" + name, issue(server, "client-ca", subject));
  }

  /** A server returns its own certificate and key as they are. */
  private void copyFromServer(Files server, String name) {
    for (String file : List.of(name + ".crt", name + ".key")) {
      files.write(layout.agent() + "/" + file, text(server, layout.tls() + file));
    }
  }

  private IssuedCertificate issue(Files signer, String authority, Subject subject) {
    byte[] certificate = bytes(text(signer, layout.tls() + authority + ".crt"));
    byte[] key = bytes(text(signer, layout.tls() + authority + ".key"));
    return Authority.parse(certificate, key).issue(keys, subject, now, Authority.LEAF_VALIDITY);
  }

  private void ofAgent(String user, String api, String client) {
    write(
        layout.agent() + "/" + user + ".kubeconfig",
        api,
        layout.agent() + "/server-ca.crt",
        layout.agent() + "/" + client);
  }

  /** The kubeconfig names its certificates as files, which clients read again. */
  private void write(String path, String server, String authority, String client) {
    files.write(path, kubeconfig(server, "", "", "").yamlNaming(authority, client));
  }

  private static Kubeconfig kubeconfig(
      String server, String authority, String certificate, String key) {
    return new Kubeconfig("default", server, authority, "default", certificate, key, "");
  }

  private void write(String path, IssuedCertificate issued) {
    files.write(path + ".crt", issued.certificatePem());
    files.write(path + ".key", issued.keyPem());
  }

  private static String text(Files from, String path) {
    return from.text(path)
        .orElseThrow(() -> new StartFailed("open " + path + ": no such file or directory"));
  }
}
