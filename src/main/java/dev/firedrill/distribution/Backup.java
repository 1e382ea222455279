package dev.firedrill.distribution;

import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Saves the state of a cluster. */
public interface Backup {

  /**
   * Saves a snapshot of the etcd member on this node, and verifies it there.
   *
   * @return the facts about the snapshot and its file; the caller copies and removes the file
   */
  Snapshot saveSnapshot(NodeShell controlPlane);

  /**
   * The files that identify the cluster: CAs, service-account keys, tokens.
   *
   * @param node a control plane node, or the machine that becomes one
   */
  List<String> identity(NodeShell node);

  /** Those of the identity files that belong to the CA of etcd. */
  default List<String> etcdAuthority(NodeShell node) {
    return List.of();
  }

  /**
   * The files of {@link #identity} that a working machine lacks on purpose: the keys of external
   * CAs.
   */
  default List<String> keptElsewhere(NodeShell machine) {
    return List.of();
  }

  /**
   * The ends of the paths of those identity files that sign and verify the tokens of service
   * accounts.
   */
  List<String> serviceAccountKeys();

  /**
   * The ends of the paths of those identity files that are join tokens. Such a token also encrypts
   * the join data in etcd. Empty if the distribution creates a new token for each join.
   */
  List<String> joinTokens();

  /**
   * The configuration of this machine of the control plane: the cluster configuration from the API,
   * the manifests on the node, and the files that only these manifests name.
   *
   * @param role the role of the machine; one with external etcd only has the manifest of etcd
   * @return the files by path, without missing ones
   */
  SortedMap<String, byte[]> configuration(NodeShell controlPlane, NodeRole role);

  /** The paths that the manifests in such a configuration mount, and that it does not contain. */
  default List<String> notSaved(Map<String, byte[]> configuration) {
    return List.of();
  }

  /** The files missing from such a configuration, including those that its manifests name. */
  List<String> missingFrom(Map<String, byte[]> configuration, NodeRole role);

  /** The encryption configuration for Secrets that the manifests name; empty if there is none. */
  Optional<String> encryptionConfiguration(Map<String, byte[]> configuration);

  /**
   * Identifies the cluster, also after it was rebuilt from a backup: the digest of the public key
   * of its service accounts. A snapshot is useless in a cluster with other keys.
   *
   * @return in hexadecimal, or empty if the node has no such key yet
   */
  String mark(NodeShell controlPlane);
}
