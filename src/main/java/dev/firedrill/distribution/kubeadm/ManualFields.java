package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What an operator changed in manifests and add-ons, other than flags. kubeadm writes both again
 * from its templates.
 */
final class ManualFields {

  /** From {@code getHostPathVolumesForTheControlPlane} and {@code GetEtcdPodSpec} in kubeadm. */
  private static final String OWN_VOLUMES =
      "k8s-certs|ca-certs|etc-pki.*|.*-ca-certificates|kubeconfig|flexvolume-dir|etcd-data|etcd-certs(-\\d+)?";

  private static final Set<String> OWN_FIELDS =
      Set.of(
          "containers",
          "hostNetwork",
          "priority",
          "priorityClassName",
          "securityContext",
          "volumes");
  private static final Map<String, String> OWN_CPU =
      Map.of("kube-apiserver", "250m", "kube-controller-manager", "200m");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String KEPT = "the same settings after the upgrade";

  private ManualFields() {}

  /** What the upgrade of that node removes from its manifests. */
  static List<UpgradeConflict> on(NodeShell node, StoredConfiguration stored) {
    return stored.settings().stream()
        .flatMap(
            kept ->
                StaticPod.find(node, kept.program()).stream()
                    .flatMap(pod -> in(pod, kept, stored).stream()))
        .toList();
  }

  static List<UpgradeConflict> in(
      StaticPod pod, ComponentSettings kept, StoredConfiguration stored) {
    String object = "the manifest of " + kept.program();
    List<String> mounted =
        new ArrayList<>(stored.extra(kept.program(), "extraVolumes", "mountPath"));
    List<VolumeMount> mounts = pod.container().getVolumeMounts();
    mounts.stream()
        .filter(mount -> mount.getName().matches(OWN_VOLUMES))
        .map(VolumeMount::getMountPath)
        .forEach(mounted::add);
    List<UpgradeConflict> found = new ArrayList<>();
    for (VolumeMount mount : mounts) {
      String path = mount.getMountPath();
      if (mounted.stream().anyMatch(folder -> Path.of(path).startsWith(folder))) {
        continue;
      }
      String cure = "write the volume into extraVolumes in the ConfigMap kubeadm-config first";
      String removed = "the upgrade removes the volume at " + path;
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
    reverted(object, others(pod, kept.program(), stored)).ifPresent(found::add);
    return found;
  }

  private static Set<String> others(StaticPod pod, String program, StoredConfiguration stored) {
    Set<String> fields = new TreeSet<>();
    JsonNode spec = JSON.valueToTree(pod.pod().getSpec());
    spec.fieldNames().forEachRemaining(fields::add);
    fields.removeAll(OWN_FIELDS);
    pod.pod().getSpec().getContainers().stream()
        .skip(1)
        .forEach(other -> fields.add("the container " + other.getName()));
    pod.container().getEnv().stream()
        .filter(
            variable -> !stored.extra(program, "extraEnvs", "name").contains(variable.getName()))
        .forEach(variable -> fields.add("the variable " + variable.getName()));
    JsonNode resources = spec.at("/containers/0/resources");
    String cpu = OWN_CPU.getOrDefault(program, "100m");
    if (resources.has("limits")
        || !resources.at("/requests/cpu").asText(cpu).equals(cpu)
        || !resources.at("/requests/memory").asText("100Mi").equals("100Mi")) {
      fields.add("resources");
    }
    return fields;
  }

  /** What the upgrade reverts in the objects that kubeadm creates. */
  static List<UpgradeConflict> ofAddOns(KubernetesClient client, StoredConfiguration stored) {
    String system = "kube-system";
    List<HasMetadata> objects = new ArrayList<>();
    if (!stored.disablesDns()) {
      Collections.addAll(
          objects,
          client.apps().deployments().inNamespace(system).withName("coredns").get(),
          client.services().inNamespace(system).withName("kube-dns").get(),
          client.serviceAccounts().inNamespace(system).withName("coredns").get());
    }
    if (!stored.disablesProxy()) {
      Collections.addAll(
          objects,
          client.apps().daemonSets().inNamespace(system).withName("kube-proxy").get(),
          client.configMaps().inNamespace(system).withName("kube-proxy").get(),
          client.serviceAccounts().inNamespace(system).withName("kube-proxy").get());
    }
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
    objects.removeIf(Objects::isNull);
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
                        Optional.of("upgrade with --revert-settings, and delete it again")));
    return Stream.concat(objects.stream().flatMap(each -> in(each).stream()), deleted).toList();
  }

  /** The API server records which program wrote each field. */
  static Optional<UpgradeConflict> in(HasMetadata addOn) {
    Set<String> fields = new TreeSet<>();
    for (ManagedFieldsEntry entry : addOn.getMetadata().getManagedFields()) {
      if (!String.valueOf(entry.getManager()).matches("kubeadm|kube-controller-manager")) {
        collect(JSON.valueToTree(entry.getFieldsV1()), fields);
      }
    }
    // The API server records no writers for an object that was created without fields.
    if (addOn instanceof ServiceAccount account && !account.getImagePullSecrets().isEmpty()) {
      fields.add("imagePullSecrets");
    }
    fields.removeAll(Set.of(".", "status", "replicas", "name", "image", "config.conf"));
    return reverted("the %s %s".formatted(addOn.getKind(), addOn.getMetadata().getName()), fields);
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
                    "save these settings, upgrade with --revert-settings, and apply them again")));
  }

  /** The volumes of a manifest, without kubeadm's own, in the form of {@code extraVolumes}. */
  static List<ObjectNode> volumes(StaticPod pod) {
    List<ObjectNode> found = new ArrayList<>();
    for (VolumeMount mount : pod.container().getVolumeMounts()) {
      for (Volume volume : pod.pod().getSpec().getVolumes()) {
        if (volume.getName().equals(mount.getName())
            && volume.getHostPath() != null
            && !mount.getName().matches(OWN_VOLUMES)) {
          String type = Objects.requireNonNullElse(volume.getHostPath().getType(), "");
          found.add(
              JSON.createObjectNode()
                  .put("name", mount.getName())
                  .put("hostPath", volume.getHostPath().getPath())
                  .put("mountPath", mount.getMountPath())
                  .put("readOnly", Boolean.TRUE.equals(mount.getReadOnly()))
                  .put("pathType", type.equals("Directory") ? "DirectoryOrCreate" : type));
        }
      }
    }
    return found;
  }
}
