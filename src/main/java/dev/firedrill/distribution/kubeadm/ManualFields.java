package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.distribution.RemovedFields;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What an operator changed in manifests and add-ons, other than flags. kubeadm writes both again
 * from its templates.
 */
final class ManualFields {

  /** From {@code getHostPathVolumesForTheControlPlane} and {@code GetEtcdPodSpec} in kubeadm. */
  static final String OWN_VOLUMES =
      "k8s-certs|ca-certs|etc-pki.*|.*-ca-certificates|kubeconfig|flexvolume-dir|etcd-data|etcd-certs(-\\d+)?";

  static final String OWN_MANAGERS = "kubeadm|kube-controller-manager";

  /** The fields that kubeadm keeps or upgrades itself. */
  static final Set<String> LEFT_TO_KUBEADM =
      Set.of(".", "status", "replicas", "name", "image", "config.conf", "kubelet");

  private static final JsonNode USUAL =
      Serialization.unmarshal(
          new String(KubeadmBackupSchedule.resource("add-on-fields.yaml"), StandardCharsets.UTF_8),
          JsonNode.class);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String KEPT = "the same settings after the upgrade";

  private ManualFields() {}

  /** What the upgrade of that node removes from its manifests. */
  static List<UpgradeConflict> on(NodeShell node, StoredConfiguration stored) {
    return stored.settings().stream()
        .filter(kept -> !kept.program().equals(NodeFiles.ETCD))
        .flatMap(
            kept ->
                StaticPod.find(node, kept.program()).stream()
                    .flatMap(pod -> in(pod, kept, stored).stream()))
        .toList();
  }

  static List<UpgradeConflict> in(
      StaticPod pod, ComponentSettings kept, StoredConfiguration stored) {
    String object = "the manifest of " + kept.program();
    List<VolumeMount> mounts = pod.container().getVolumeMounts();
    // The path on the node by the path in the container, after the upgrade.
    NavigableMap<Path, String> mounted = new TreeMap<>();
    mounts.stream()
        .filter(mount -> mount.getName().matches(OWN_VOLUMES))
        .forEach(
            mount -> mounted.put(Path.of(mount.getMountPath()), pod.onNode(mount.getMountPath())));
    stored.volumes(kept.program()).forEach((path, source) -> mounted.put(Path.of(path), source));
    List<UpgradeConflict> found = new ArrayList<>();
    for (VolumeMount mount : mounts) {
      Path path = Path.of(mount.getMountPath());
      Optional<String> after =
          mounted.descendingKeySet().stream()
              .filter(path::startsWith)
              .findFirst()
              .map(
                  folder ->
                      Path.of(mounted.get(folder)).resolve(folder.relativize(path)).toString());
      String before = pod.onNode(path.toString());
      if (after.filter(before::equals).isPresent()) {
        continue;
      }
      String cure = "write the volume into extraVolumes in the ConfigMap kubeadm-config first";
      String removed =
          after
              .map(
                  source ->
                      "the upgrade changes the volume at %s from %s to %s"
                          .formatted(path, before, source))
              .orElse("the upgrade removes the volume at " + path);
      found.add(
          kept.values().entrySet().stream()
              .filter(flag -> Path.of(flag.getValue()).startsWith(path))
              .map(Map.Entry::getKey)
              .sorted()
              .findFirst()
              .map(
                  flag ->
                      new UpgradeConflict(
                          object,
                          "the files of all flags; " + cure,
                          removed + ", but keeps --" + flag,
                          Optional.empty()))
              .orElse(new UpgradeConflict(object, KEPT, removed, Optional.of(cure))));
    }
    return found;
  }

  /** What the upgrade reverts in the roles of kubeadm. A new version can need other permissions. */
  static List<UpgradeConflict> ofRoles(KubernetesClient client, StoredConfiguration stored) {
    List<HasMetadata> objects = new ArrayList<>();
    Stream.of(
            client.rbac().clusterRoles().list().getItems(),
            client.rbac().clusterRoleBindings().list().getItems(),
            client.rbac().roles().inAnyNamespace().list().getItems(),
            client.rbac().roleBindings().inAnyNamespace().list().getItems())
        .flatMap(List::stream)
        .filter(
            each ->
                each.getMetadata()
                    .getName()
                    .matches(stored.disablesDns() ? "kubeadm:.*" : "kubeadm:.*|system:coredns"))
        .forEach(objects::add);
    Stream<UpgradeConflict> deleted =
        Stream.of(
                "get-nodes",
                "kubelet-bootstrap",
                "node-autoapprove-bootstrap",
                "node-autoapprove-certificate-rotation",
                "bootstrap-signer-clusterinfo")
            .map(name -> "kubeadm:" + name)
            .filter(
                name ->
                    objects.stream()
                        .noneMatch(
                            each ->
                                each.getKind().endsWith("Binding")
                                    && each.getMetadata().getName().equals(name)))
            .map(
                name ->
                    new UpgradeConflict(
                        "the binding " + name,
                        KEPT,
                        "the upgrade creates it again",
                        Optional.of("delete it again after the upgrade")));
    return Stream.concat(objects.stream().flatMap(each -> in(each).stream()), deleted).toList();
  }

  /** The API server records which program wrote each field. */
  static Set<String> written(HasMetadata addOn) {
    Set<String> fields = new TreeSet<>();
    for (ManagedFieldsEntry entry : addOn.getMetadata().getManagedFields()) {
      if (!String.valueOf(entry.getManager()).matches(OWN_MANAGERS)) {
        collect(JSON.valueToTree(entry.getFieldsV1()), fields);
      }
    }
    // The API server records no writers for an object that was created without fields.
    if (addOn instanceof ServiceAccount account && !account.getImagePullSecrets().isEmpty()) {
      fields.add("imagePullSecrets");
    }
    JsonNode object = JSON.valueToTree(addOn);
    removed(object)
        .in(object)
        .forEach(
            path ->
                fields.add(
                    "removed " + path.replaceFirst("^(metadata|spec(.template.spec)?).", "")));
    fields.removeAll(LEFT_TO_KUBEADM);
    return fields;
  }

  /** Compares objects of this kind and name with those that kubeadm writes. */
  static RemovedFields removed(JsonNode addOn) {
    return new RemovedFields(
        USUAL.path(addOn.path("kind").asText() + " " + addOn.at("/metadata/name").asText()));
  }

  static Optional<UpgradeConflict> in(HasMetadata addOn) {
    return reverted(
        "the %s %s".formatted(addOn.getKind(), addOn.getMetadata().getName()), written(addOn));
  }

  private static void collect(JsonNode written, Set<String> fields) {
    for (Map.Entry<String, JsonNode> field : written.properties()) {
      String name = field.getKey().replaceFirst("^f:", "");
      if (name.matches("spec|template|metadata|data|containers|k:.*")) {
        collect(field.getValue(), fields);
      } else if (!name.equals("annotations")
          || field
              .getValue()
              .propertyStream()
              .anyMatch(
                  each -> !each.getKey().matches("\\.|f:(kubectl|deprecated|firedrill)\\..*"))) {
        fields.add(name);
      }
    }
  }

  private static Optional<UpgradeConflict> reverted(String object, Set<String> fields) {
    return fields.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new UpgradeConflict(
                object,
                KEPT,
                "the upgrade reverts " + String.join(", ", fields),
                Optional.of(
                    "put additional permissions into your own role, or repeat the change after the upgrade")));
  }

  /** The volumes of a manifest, without kubeadm's own, in the form of {@code extraVolumes}. */
  static List<ObjectNode> volumes(StaticPod pod) {
    List<ObjectNode> found = new ArrayList<>();
    for (VolumeMount mount : pod.container().getVolumeMounts()) {
      for (Volume volume : pod.pod().getSpec().getVolumes()) {
        if (volume.getName().equals(mount.getName())
            && volume.getHostPath() != null
            && !mount.getName().matches(OWN_VOLUMES)) {
          // A subPath of a folder can be a file.
          String type =
              mount.getSubPath() == null
                  ? Objects.requireNonNullElse(volume.getHostPath().getType(), "")
                  : "";
          found.add(
              JSON.createObjectNode()
                  .put("name", mount.getName())
                  .put("hostPath", pod.source(mount).orElseThrow())
                  .put("mountPath", mount.getMountPath())
                  .put("readOnly", Boolean.TRUE.equals(mount.getReadOnly()))
                  .put("pathType", type.equals("Directory") ? "DirectoryOrCreate" : type));
        }
      }
    }
    return found;
  }
}
