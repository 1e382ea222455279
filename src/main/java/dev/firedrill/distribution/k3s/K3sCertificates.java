package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Kubectl;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.CertificateFiles;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.Certificates;
import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Certificates as in "k3s certificate" of the k3s documentation. {@code k3s certificate rotate}
 * moves the leaf certificates and keys of a node away, and the next start creates new ones. Agents
 * request theirs from a server. Every start also renews certificates that expire within 90 days.
 */
record K3sCertificates(Flavor flavor) implements Certificates {

  /** Clients of the API reload their files every 5 minutes and for every new connection. */
  private static final Duration REREAD = Duration.ofSeconds(330);

  @Override
  public List<String> names() {
    return K3sPlaces.names(flavor);
  }

  @Override
  public List<CertificatePlace> places(NodeShell node, NodeRole role) {
    return K3sPlaces.of(flavor.files(node), role);
  }

  @Override
  public List<NodeCertificate> inUse(NodeShell node, NodeRole role) {
    K3sOptions options = flavor.options(node);
    K3sFiles paths = options.files();
    if (flavor.service(node).isPresent() && !RequiredCommand.exists(node, paths.agent())) {
      throw UnexpectedContent.on(
          node.node(),
          paths.agent(),
          "the certificates of " + flavor,
          "no such folder",
          "write the folder that " + flavor + " uses as \"data-dir\" into " + flavor.config());
    }
    List<CertificatePlace> named =
        CertificatePlace.among(
                ReferencedFiles.read(options.inputs(role), ReferencedFiles.withoutKeys(node)))
            .toList();
    return Stream.concat(
            CertificateFiles.inUse(node, K3sPlaces.of(paths, role), named).stream(),
            K3sPlaces.served(flavor, role).stream().flatMap(served -> served.on(node).stream()))
        .toList();
  }

  @Override
  public void renewAll(NodeShell controlPlane) {
    RequiredCommand.run(controlPlane, flavor.files(controlPlane).command("certificate", "rotate"));
  }

  @Override
  public void renewAgent(NodeShell signer, NodeShell node) {
    flavor
        .service(node)
        .filter(service -> flavor.isAgent(node, service))
        .ifPresent(
            service -> {
              renewAll(node);
              service.restart(node);
            });
  }

  @Override
  public Optional<Duration> rereadWithin() {
    return Optional.of(REREAD);
  }

  @Override
  public String refusal(NodeShell node, String kubeconfig) {
    CommandResult result = node.run(Kubectl.ready(kubeconfig));
    return result.succeeded() ? "" : result.tail();
  }

  @Override
  public List<String> kubeconfigs(NodeShell node, NodeRole role) {
    K3sFiles paths = flavor.files(node);
    Stream<String> ofAgent =
        Stream.of("kubelet", "kubeproxy", flavor + "controller")
            .map(user -> paths.agent() + "/" + user + ".kubeconfig");
    return role == NodeRole.CONTROL_PLANE
        ? Stream.concat(ofServer(paths), ofAgent).toList()
        : ofAgent.toList();
  }

  private Stream<String> ofServer(K3sFiles paths) {
    return Stream.concat(
        Stream.of(flavor.kubeconfig()),
        Stream.of("admin", "supervisor", "controller", "scheduler", "cloud-controller")
            .map(user -> paths.server() + "/cred/" + user + ".kubeconfig"));
  }

  /** Existing connections to etcd continue, and k3s renews the serving certificate of the API. */
  @Override
  public Set<String> neededToServe() {
    return Set.of();
  }

  @Override
  public CertificatePlace apiAuthority(NodeShell node) {
    return K3sPlaces.apiAuthority(flavor.files(node));
  }

  @Override
  public void putAuthority(NodeShell node, CertificatePlace authority, byte[] certificate) {
    throw UnsupportedOnK3s.yet(flavor, "replacing a CA");
  }

  @Override
  public void trustAuthority(NodeShell node, NodeRole role, byte[] certificate) {
    throw UnsupportedOnK3s.yet(flavor, "replacing a CA");
  }
}
