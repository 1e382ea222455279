package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.CertificateReissue;
import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.Kubectl;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.commandline.TrustedCa;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.CertificateFiles;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.Certificates;
import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Certificates as in "Certificate Management with kubeadm" of the Kubernetes documentation. {@code
 * kubeadm certs renew all} does not renew the certificates of the kubelet. They are renewed as in
 * "Kubelet client certificate rotation fails" of "Troubleshooting kubeadm".
 */
final class KubeadmCertificates implements Certificates {

  private static final String OLD_AUTHORITIES =
      KubeadmFiles.KUBERNETES + "/firedrill-old-authorities";

  /**
   * With external etcd, "all" stops half way if the API server does not answer: kubeadm then looks
   * for the certificates of a local etcd.
   */
  private static final List<String> WITHOUT_ETCD =
      Stream.concat(
              CertificatePlaces.KUBECONFIGS.stream(),
              Stream.of("apiserver", "apiserver-kubelet-client", "front-proxy-client"))
          .toList();

  @Override
  public List<String> names() {
    return CertificatePlaces.NAMES;
  }

  @Override
  public List<CertificatePlace> places(NodeShell node, NodeRole role) {
    return new CertificatePlaces(NodeFiles.on(node)).of(role);
  }

  @Override
  public List<NodeCertificate> inUse(NodeShell node, NodeRole role) {
    CertificatePlaces places = new CertificatePlaces(NodeFiles.on(node));
    List<CertificatePlace> own = places.of(role);
    List<NodeCertificate> found =
        CertificateFiles.inUse(
            node, own, role == NodeRole.WORKER ? List.of() : places.additional(node));
    for (CertificatePlace place : own) {
      if (places.isNamedByManifest(place)
          && found.stream().noneMatch(each -> each.file().equals(place.file()))) {
        throw UnexpectedContent.on(
            node.node(),
            place.file(),
            "the certificate " + place.name() + ", which a manifest names",
            "no such file, or no certificate in it",
            "restore the file from a backup, or renew the certificate; nothing was changed");
      }
    }
    return found;
  }

  @Override
  public void renewAll(NodeShell controlPlane) {
    NodeFiles files = NodeFiles.on(controlPlane);
    for (String name : files.hasExternalEtcd() ? WITHOUT_ETCD : List.of("all")) {
      RequiredCommand.run(controlPlane, Kubeadm.renewCertificates(name, files.pki()));
    }
  }

  @Override
  public List<String> requestSignatures(NodeShell controlPlane) {
    return new ExternalAuthorities(controlPlane).request();
  }

  @Override
  public void renewAgent(NodeShell signer, NodeShell node) {
    KubeletClient.issue(signer, node);
    // The kubelet creates a missing serving certificate, but does not replace an expired one.
    RequiredCommand.run(node, RequiredCommand.remove(KubeadmFiles.KUBELET_SERVING));
    RequiredCommand.run(node, RequiredCommand.remove(KubeadmFiles.KUBELET_SERVING_KEY));
    RequiredCommand.run(node, Systemctl.restart("kubelet"));
  }

  @Override
  public Optional<Duration> rereadWithin() {
    return Optional.empty();
  }

  @Override
  public String refusal(NodeShell node, String kubeconfig) {
    CommandResult result = node.run(Kubectl.ready(kubeconfig));
    return result.succeeded() ? "" : result.tail();
  }

  @Override
  public List<String> kubeconfigs(NodeShell node, NodeRole role) {
    if (role == NodeRole.ETCD) {
      return List.of();
    }
    Stream<String> ofControlPlane =
        role == NodeRole.CONTROL_PLANE
            ? CertificatePlaces.KUBECONFIGS.stream().map(CertificatePlaces::kubeconfig)
            : Stream.empty();
    return Stream.concat(ofControlPlane, Stream.of(KubeadmFiles.KUBELET_CONF)).toList();
  }

  @Override
  public Set<String> neededToServe() {
    return CertificatePlaces.NEEDED_TO_SERVE;
  }

  @Override
  public CertificatePlace apiAuthority(NodeShell node) {
    return new CertificatePlaces(NodeFiles.on(node)).apiAuthority();
  }

  @Override
  public void putAuthority(NodeShell node, CertificatePlace authority, byte[] certificate) {
    if (RequiredCommand.exists(node, authority.file())) {
      byte[] old = node.read(authority.file());
      if (Arrays.equals(old, certificate)) {
        return;
      }
      String serial = CertificateReissue.certificate(old).getSerialNumber().toString(16);
      node.write(OLD_AUTHORITIES + "/" + authority.name() + "-" + serial + ".crt", old, "0644");
    }
    replace(node, authority.file(), certificate, "0644");
  }

  @Override
  public void trustAuthority(NodeShell node, NodeRole role, byte[] certificate) {
    List<String> files = new ArrayList<>(kubeconfigs(node, role));
    files.add(KubeadmFiles.COPIED_ADMIN_CONF);
    for (String file : files) {
      if (RequiredCommand.exists(node, file)) {
        String old = new String(node.read(file), StandardCharsets.UTF_8);
        String trusting = TrustedCa.in(old, certificate);
        if (!trusting.equals(old)) {
          replace(node, file, trusting.getBytes(StandardCharsets.UTF_8), "0600");
        }
      }
    }
  }

  /** Replaces the file atomically: half a CA certificate would break every later step. */
  private static void replace(NodeShell node, String file, byte[] content, String mode) {
    String whole = file + ".firedrill-new";
    node.write(whole, content, mode);
    RequiredCommand.run(node, RequiredCommand.move(whole, file));
  }

  @Override
  public List<UpgradeConflict> changedByUpgrade(
      NodeShell node, List<NodeCertificate> inUse, Instant now) {
    return new RenewalByUpgrade(node, inUse).conflicts(now);
  }

  /**
   * What a control plane node loses when {@code kubeadm upgrade} renews its certificates.
   *
   * @param node the node
   * @param inUse its certificates
   */
  private record RenewalByUpgrade(NodeShell node, List<NodeCertificate> inUse) {

    /** kubeadm renews only the files with its own names. */
    private static final String RENEWED =
        ".*/(apiserver(-etcd-client|-kubelet-client)?|front-proxy-client|etcd/(server|peer|healthcheck-client))\\.crt"
            + "|.*/(admin|super-admin|controller-manager|scheduler)\\.conf";

    List<UpgradeConflict> conflicts(Instant now) {
      List<CertificatePlace> places =
          new CertificatePlaces(NodeFiles.on(node)).of(NodeRole.CONTROL_PLANE);
      return Stream.concat(
              shortened(now).stream(),
              places.stream()
                  .filter(place -> place.file().matches(RENEWED))
                  .flatMap(place -> otherIssuer(place).stream()))
          .toList();
    }

    /** The certificate of the API server stands for all that kubeadm renews. */
    private Optional<UpgradeConflict> shortened(Instant now) {
      return inUse.stream()
          .filter(each -> each.name().equals("apiserver") && each.left(now).toDays() > 366)
          .findFirst()
          .map(
              each ->
                  new UpgradeConflict(
                      each.file(),
                      "a renewal that extends the validity",
                      "it expires %s, but kubeadm renews certificates for one year by default"
                          .formatted(each.notAfter()),
                      Optional.of(
                          "to keep a longer time, set certificateValidityPeriod in the ConfigMap kubeadm-config")));
    }

    private Optional<UpgradeConflict> otherIssuer(CertificatePlace place) {
      Optional<String> authority = first(place.authority() + ".crt").map(NodeCertificate::subject);
      return first(place.file())
          .filter(each -> authority.isPresent() && !authority.get().equals(each.issuer()))
          .filter(each -> RequiredCommand.exists(node, place.authority() + ".key"))
          .map(
              each ->
                  new UpgradeConflict(
                      each.file(),
                      "the same issuer after the upgrade",
                      "its issuer is %s, but kubeadm replaces it by a certificate of %s"
                          .formatted(each.issuer(), authority.orElseThrow()),
                      Optional.of(
                          "if clients need this issuer, copy the certificate and its key back after the upgrade; \"firedrill extract-backup\" gets them from its backup")));
    }

    private Optional<NodeCertificate> first(String file) {
      return inUse.stream().filter(each -> each.file().equals(file)).findFirst();
    }
  }
}
