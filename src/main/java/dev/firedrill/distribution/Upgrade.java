package dev.firedrill.distribution;

import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.release.Minor;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Upgrades a cluster, node by node. */
public interface Upgrade {

  /** The program that upgrades a node. It must have the new version before the upgrade starts. */
  Component installer();

  /** The programs of a node, including the kubelet. They are replaced while the node is drained. */
  List<Component> nodePrograms();

  /**
   * The output of the upgrade plan; empty if the distribution has no such command. It fails if the
   * upgrade is not possible.
   */
  Optional<String> plan(NodeShell firstControlPlane, KubernetesClient client, Version to);

  /**
   * The flags in the files with which the kubelet of that node starts, also the installer's own.
   */
  default List<ComponentSettings> kubeletFlags(NodeShell node) {
    return List.of();
  }

  /** The settings of the components in the files of that node; empty if they cannot be read. */
  default List<ComponentSettings> settings(NodeShell node, NodeRole role) {
    return List.of();
  }

  /** The settings of the components that the cluster keeps in its API. */
  default List<ComponentSettings> settings(KubernetesClient client) {
    return List.of();
  }

  /**
   * Why the installer of another release cannot read the configuration that the cluster keeps for
   * it, with the next step; empty if it can.
   */
  default Optional<String> unreadable(KubernetesClient client, Minor release) {
    return Optional.empty();
  }

  /**
   * The add-ons that the operator removed and that the upgrade installs again, each with the change
   * that prevents it.
   */
  default Map<String, String> returningAddOns(KubernetesClient client) {
    return Map.of();
  }

  /** What the installer of that version refuses or does not know in the add-ons of the cluster. */
  default List<UpgradeConflict> conflicts(KubernetesClient client, Version to) {
    return List.of();
  }

  /** The volumes that the upgrade removes from the manifests of a node. */
  default List<UpgradeConflict> replacedFields(NodeShell controlPlane, KubernetesClient client) {
    return List.of();
  }

  /** The flags of a control plane node that the upgrade removes or changes. */
  default List<ReplacedFlag> replacedFlags(NodeShell controlPlane, KubernetesClient client) {
    return List.of();
  }

  /**
   * The flags of a control plane node that the operator chose, for example {@code --oidc-issuer-url
   * of kube-apiserver}.
   */
  default List<String> manualFlags(NodeShell controlPlane) {
    return List.of();
  }

  /** The version in the configuration that the cluster keeps for nodes that join; empty if none. */
  default Optional<Version> ofJoiningNodes(KubernetesClient client) {
    return Optional.empty();
  }

  /**
   * The client URLs of external etcd in the configuration of the cluster; empty if there is none.
   */
  default List<String> externalEtcd(KubernetesClient client) {
    return List.of();
  }

  /** Upgrades the first control plane node and the configuration of the cluster. */
  void applyToFirst(NodeShell firstControlPlane, KubernetesClient client, Version to);

  /**
   * The reason why the upgrade of a node cannot start now; empty if it can. An API server that has
   * just started refuses all requests until it has loaded its RBAC rules.
   */
  Optional<String> notYet(NodeShell node);

  /** Upgrades a control plane node after the first one. */
  default void applyToControlPlane(NodeShell node, KubernetesClient client) {
    applyToNode(node, client);
  }

  /** The settings that the installer alone would revert, and that this upgrade keeps. */
  default List<String> keptSettings(List<NodeShell> controlPlanes, KubernetesClient client) {
    return List.of();
  }

  /** Upgrades the configuration of a node. */
  void applyToNode(NodeShell node, KubernetesClient client);

  /**
   * Replaces the manifests of a stopped control plane by those of a backup, so that it starts at
   * their version. Nothing to do if only the installed program has a version.
   *
   * @param configuration the files of this node, from {@link Backup#configuration}
   * @return false if the control plane of the node is not stopped. Then nothing was changed
   */
  default boolean restoreManifests(NodeShell controlPlane, Map<String, byte[]> configuration) {
    return true;
  }

  /** Replaces the configuration that the cluster keeps for the installer by that of a backup. */
  default void restoreConfiguration(KubernetesClient client, Map<String, byte[]> configuration) {}

  /** Restarts the kubelet, so that it runs the installed version. */
  void restartAgent(NodeShell node);

  /** The service that {@link #restartAgent} needs, if the node does not have it. */
  default Optional<String> missingService(NodeShell node) {
    return Optional.empty();
  }

  /** The files that the options of a machine name, and that it does not have. */
  List<String> missingFiles(NodeShell machine, NodeRole role);

  /** The reasons why a node that runs now would not return as the same node after a restart. */
  List<UpgradeConflict> restartConflicts(NodeShell node, NodeRole role);

  /** How the kubelet on that node differs from the configuration that all kubelets share. */
  default List<UpgradeConflict> kubeletSettings(NodeShell node, KubernetesClient client) {
    return List.of();
  }

  /** The folders of a machine that need free space during an upgrade. */
  default List<String> growingFolders(NodeShell machine) {
    return List.of("/var/lib");
  }

  /** Files from which the kubelet can start an old component in place of the new one. */
  default List<String> copiedManifests(NodeShell machine) {
    return List.of();
  }

  /** The objects in which the upgrade reverts a change of the operator. */
  default List<UpgradeConflict> revertedObjects(KubernetesClient client) {
    return List.of();
  }

  /** The operator's manifests that each node applies at its start, if their copies differ. */
  default List<UpgradeConflict> differentManifests(List<NodeShell> controlPlanes) {
    return List.of();
  }
}
