package dev.firedrill.distribution;

import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists and renews the certificates of the nodes. */
public interface Certificates {

  /** The names of the certificates that can expire. */
  List<String> names();

  /** The locations of the certificates on a node with that role. Some may not exist there. */
  List<CertificatePlace> places(NodeShell node, NodeRole role);

  /** The certificates on a node: in files and, if known, as served by the running programs. */
  List<NodeCertificate> inUse(NodeShell node, NodeRole role);

  /**
   * Renews every leaf certificate of a control plane node with the CAs on this node, without the
   * API. Running programs keep the old certificates until they restart.
   */
  void renewAll(NodeShell controlPlane);

  /**
   * Writes signing requests for the certificates that the node cannot renew, because the keys of
   * their CAs are kept elsewhere.
   *
   * @return the files on the node; empty if the node can renew every certificate
   */
  default List<String> requestSignatures(NodeShell controlPlane) {
    return List.of();
  }

  /**
   * Gives the kubelet of a node new client and serving certificates, without the API, and restarts
   * it. No effect if the kubelet is part of the control plane process, which is renewed as a whole.
   *
   * @param signer a control plane node with the CA of the cluster
   */
  void renewAgent(NodeShell signer, NodeShell node);

  /** The maximum time until running programs reload changed files; empty if they need a restart. */
  Optional<Duration> rereadWithin();

  /**
   * The reason why the API server does not accept a verified connection with that kubeconfig; empty
   * if it accepts the connection.
   */
  String refusal(NodeShell node, String kubeconfig);

  /** The kubeconfig files with which programs on that node use the API. */
  List<String> kubeconfigs(NodeShell node, NodeRole role);

  /** The certificates without which the API cannot serve any client, by name. */
  Set<String> neededToServe();

  /** The CA of the API server and its clients. Every node has its certificate. */
  CertificatePlace apiAuthority(NodeShell node);

  /**
   * Replaces a CA certificate on the node, and keeps the old one in another folder. No effect if
   * the certificate is already installed. Running programs keep the old certificate until they
   * restart.
   *
   * @param certificate PEM, with the same key as the old certificate
   */
  void putAuthority(NodeShell node, CertificatePlace authority, byte[] certificate);

  /**
   * Puts that CA certificate into every kubeconfig file on the node, including copies of the
   * administrator's. The client certificates in these files do not change.
   */
  void trustAuthority(NodeShell node, NodeRole role, byte[] certificate);

  /**
   * Advice for the certificates that an upgrade replaces by shorter ones, or by ones of another CA.
   *
   * @param inUse the certificates of that control plane node
   */
  default List<UpgradeConflict> changedByUpgrade(
      NodeShell node, List<NodeCertificate> inUse, Instant now) {
    return List.of();
  }
}
