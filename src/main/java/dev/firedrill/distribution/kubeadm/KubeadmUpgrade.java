package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.distribution.ReplacedFlag;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.release.Minor;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Upgrade as in "Upgrading kubeadm clusters" of the Kubernetes documentation. */
final class KubeadmUpgrade implements Upgrade {

  private static final int NOT_INSTALLED = 127;
  private static final String PATCHES = "/etc/kubernetes/firedrill-patches";
  private static final Pattern ACCEPTS_CGROUP_V1 =
      Pattern.compile("^failCgroupV1: false$", Pattern.MULTILINE);

  @Override
  public Component installer() {
    return Component.KUBEADM;
  }

  @Override
  public List<Component> nodePrograms() {
    return List.of(Component.KUBELET, Component.KUBECTL);
  }

  @Override
  public Optional<String> plan(NodeShell firstControlPlane, KubernetesClient client, Version to) {
    return Optional.of(
        RequiredCommand.run(
            firstControlPlane, Kubeadm.upgradePlan(to, ignored(firstControlPlane, client))));
  }

  @Override
  public List<ComponentSettings> settings(NodeShell node, NodeRole role) {
    return KubeadmSettings.on(node, role);
  }

  @Override
  public List<ComponentSettings> kubeletFlags(NodeShell node) {
    return KubeadmSettings.kubeletFlags(node);
  }

  @Override
  public List<ComponentSettings> settings(KubernetesClient client) {
    return KubeadmSettings.of(client);
  }

  @Override
  public Optional<String> unreadable(KubernetesClient client, Minor release) {
    return KubeadmSettings.configuration(client)
        .map(StoredConfiguration::version)
        .filter(version -> !release.kubeadmReads().contains(version))
        .map(
            version ->
                "the ConfigMap kubeadm-config has version %s, and the new kubeadm reads %s; convert it with \"kubeadm config migrate\""
                    .formatted(version, release.kubeadmReads()));
  }

  @Override
  public Map<String, String> returningAddOns(KubernetesClient client) {
    return AddOnSettings.returning(client, stored(client));
  }

  @Override
  public List<UpgradeConflict> conflicts(KubernetesClient client, Version to) {
    return CoreDns.of(client).conflicts(to);
  }

  @Override
  public List<UpgradeConflict> replacedFields(NodeShell controlPlane, KubernetesClient client) {
    return KubeadmSettings.configuration(client)
        .map(stored -> ManualFields.on(controlPlane, stored))
        .orElse(List.of());
  }

  @Override
  public List<String> missingFiles(NodeShell machine, NodeRole role) {
    return role == NodeRole.WORKER ? List.of() : NamedFiles.missingOn(machine);
  }

  @Override
  public List<UpgradeConflict> restartConflicts(NodeShell node, NodeRole role) {
    return KubeadmSettings.changedName(node).stream().toList();
  }

  @Override
  public List<ReplacedFlag> replacedFlags(NodeShell controlPlane, KubernetesClient client) {
    return KubeadmSettings.configuration(client)
        .map(stored -> ManualFlags.replaced(controlPlane, stored))
        .orElse(List.of());
  }

  @Override
  public List<String> manualFlags(NodeShell controlPlane) {
    return ManualFlags.on(controlPlane);
  }

  @Override
  public Optional<Version> ofJoiningNodes(KubernetesClient client) {
    return KubeadmSettings.configuration(client).flatMap(StoredConfiguration::kubernetesVersion);
  }

  @Override
  public List<String> externalEtcd(KubernetesClient client) {
    return KubeadmSettings.configuration(client)
        .map(StoredConfiguration::externalEtcd)
        .orElse(List.of());
  }

  @Override
  public void applyToFirst(NodeShell firstControlPlane, KubernetesClient client, Version to) {
    keepingSettings(
        firstControlPlane, client, Kubeadm.upgradeApply(to, ignored(firstControlPlane, client)));
  }

  @Override
  public void applyToControlPlane(NodeShell node, KubernetesClient client) {
    keepingSettings(node, client, Kubeadm.upgradeNode(ignored(node)));
  }

  private static void keepingSettings(NodeShell node, KubernetesClient client, Command upgrade) {
    StoredConfiguration stored = stored(client);
    Command patched = patched(upgrade, node, client, ManifestPatch.on(node, stored));
    AddOnSettings.keep(node, client, stored, () -> RequiredCommand.run(node, patched));
  }

  /** Writes the patches of a node, and names their folder in the command if there are any. */
  private static Command patched(
      Command upgrade, NodeShell node, KubernetesClient client, List<ManifestPatch> manifests) {
    Map<String, JsonNode> patches = new TreeMap<>();
    manifests.forEach(each -> patches.putAll(each.files()));
    KubeletDifference.of(node, client)
        .map(KubeletDifference::kept)
        .filter(kept -> !kept.isEmpty())
        .ifPresent(kept -> patches.put("kubeletconfiguration+merge.json", kept));
    if (patches.isEmpty()) {
      return upgrade;
    }
    RequiredCommand.run(node, Command.of("rm", "-rf", PATCHES));
    patches.forEach(
        (name, patch) ->
            RequiredCommand.writePrivate(
                node,
                PATCHES + "/" + name,
                patch.toPrettyString().getBytes(StandardCharsets.UTF_8)));
    return Kubeadm.withPatches(upgrade, PATCHES);
  }

  private static StoredConfiguration stored(KubernetesClient client) {
    return KubeadmSettings.configuration(client).orElseGet(() -> StoredConfiguration.parse("{}"));
  }

  @Override
  public List<String> keptSettings(List<NodeShell> controlPlanes, KubernetesClient client) {
    StoredConfiguration stored = stored(client);
    return Stream.concat(
            controlPlanes.stream()
                .flatMap(
                    node ->
                        ManifestPatch.on(node, stored).stream()
                            .map(each -> each + " on " + node.node())),
            AddOnSettings.changed(client, stored).stream()
                .map(
                    each ->
                        "%s of the %s %s"
                            .formatted(
                                String.join(", ", ManualFields.written(each)),
                                each.getKind(),
                                each.getMetadata().getName())))
        .toList();
  }

  private static List<String> ignored(NodeShell firstControlPlane, KubernetesClient client) {
    return Stream.concat(
            ignored(firstControlPlane).stream(), CoreDns.of(client).ignoredChecks().stream())
        .toList();
  }

  @Override
  public Optional<String> notYet(NodeShell node) {
    CommandResult read =
        node.run(
            Command.of(
                "kubectl",
                "--kubeconfig",
                KubeadmFiles.KUBELET_CONF,
                "--namespace",
                "kube-system",
                "get",
                "configmap",
                "kubeadm-config",
                "--output",
                "name"));
    // A worker node needs no kubectl.
    return read.succeeded() || read.exitCode() == NOT_INSTALLED
        ? Optional.empty()
        : Optional.of(read.tail());
  }

  @Override
  public void applyToNode(NodeShell node, KubernetesClient client) {
    RequiredCommand.run(node, patched(Kubeadm.upgradeNode(ignored(node)), node, client, List.of()));
  }

  /**
   * The check that refuses cgroup v1, if the configuration of the kubelet accepts it. The operator
   * has then decided to keep such machines.
   */
  private static List<String> ignored(NodeShell node) {
    String kubelet =
        new String(node.read(KubeadmFiles.KUBELET_CONFIGURATION), StandardCharsets.UTF_8);
    return ACCEPTS_CGROUP_V1.matcher(kubelet).find() ? List.of("SystemVerification") : List.of();
  }

  @Override
  public boolean restoreManifests(NodeShell controlPlane, Map<String, byte[]> configuration) {
    boolean restored = false;
    for (String folder : List.of(KubeadmFiles.STOPPED, KubeadmFiles.SUSPENDED)) {
      for (Map.Entry<String, byte[]> file : configuration.entrySet()) {
        String stopped = file.getKey().replace(KubeadmFiles.MANIFESTS + "/", folder + "/");
        if (!stopped.equals(file.getKey()) && RequiredCommand.exists(controlPlane, stopped)) {
          controlPlane.write(stopped, file.getValue(), "0600");
          restored = true;
        }
      }
    }
    return restored;
  }

  @Override
  public void restoreConfiguration(KubernetesClient client, Map<String, byte[]> configuration) {
    String stored = new String(configuration.get(KubeadmBackup.CLUSTER), StandardCharsets.UTF_8);
    client
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(map -> new ConfigMapBuilder(map).addToData("ClusterConfiguration", stored).build());
  }

  @Override
  public void restartAgent(NodeShell node) {
    RequiredCommand.run(node, Systemctl.daemonReload());
    RequiredCommand.run(node, Systemctl.restart("kubelet"));
  }

  @Override
  public List<UpgradeConflict> kubeletSettings(NodeShell node, KubernetesClient client) {
    return KubeletDifference.of(node, client).map(KubeletDifference::advice).orElse(List.of());
  }

  @Override
  public List<String> growingFolders(NodeShell machine) {
    List<String> folders = new ArrayList<>(Upgrade.super.growingFolders(machine));
    NodeFiles.on(machine)
        .path(NodeFiles.ETCD, "data-dir")
        .filter(data -> !data.equals(NodeFiles.DEFAULT_DATA))
        .ifPresent(folders::add);
    return folders;
  }

  @Override
  public List<String> copiedManifests(NodeShell machine) {
    return StaticPod.copiesOn(machine);
  }

  @Override
  public List<UpgradeConflict> revertedObjects(KubernetesClient client) {
    return KubeadmSettings.configuration(client)
        .map(stored -> ManualFields.ofRoles(client, stored))
        .orElse(List.of());
  }
}
