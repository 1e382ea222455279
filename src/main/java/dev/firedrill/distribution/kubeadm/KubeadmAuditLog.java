package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.AuditLog;
import dev.firedrill.model.Sha256;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Sets the flags and volumes for the audit log in the manifest, and in the cluster configuration.
 */
final class KubeadmAuditLog implements AuditLog {
  private static final String POLICY = KubeadmFiles.KUBERNETES + "/audit/policy.yaml";
  private static final String LOGS = "/var/log/kubernetes/audit";
  private static final Map<String, String> FOLDERS =
      new TreeMap<>(Map.of("audit-policy", KubeadmFiles.KUBERNETES + "/audit", "audit-log", LOGS));

  private static Map<String, String> flags(int megabytes) {
    return new TreeMap<>(
        Map.of(
            "audit-policy-file",
            POLICY,
            "audit-log-path",
            LOGS + "/audit.log",
            "audit-log-maxage",
            "30",
            "audit-log-maxbackup",
            "10",
            "audit-log-maxsize",
            String.valueOf(megabytes)));
  }

  @Override
  public void enable(NodeShell controlPlane, String policy, int megabytes) {
    byte[] rules = policy.getBytes(StandardCharsets.UTF_8);
    RequiredCommand.writePrivate(controlPlane, POLICY, rules);
    StaticPod pod = StaticPod.require(controlPlane, NodeFiles.API_SERVER);
    ObjectNode manifest = StoredConfiguration.YAML.valueToTree(pod.pod());
    String mark = Sha256.hex(rules) + "-" + megabytes;
    // A new value restarts the pod.
    ObjectNode annotations = manifest.withObject("/metadata/annotations");
    if (annotations.path("firedrill.dev/audit").asText().equals(mark)) {
      return;
    }
    annotations.put("firedrill.dev/audit", mark);
    flags(megabytes)
        .forEach(
            (flag, value) ->
                manifest
                    .withArray("/spec/containers/0/command")
                    .removeIf(word -> word.asText().startsWith("--" + flag + "="))
                    .add("--" + flag + "=" + value));
    FOLDERS.forEach(
        (name, folder) -> {
          item(manifest.withArray("/spec/containers/0/volumeMounts"), name)
              .put("mountPath", folder);
          item(manifest.withArray("/spec/volumes"), name)
              .putObject("hostPath")
              .put("path", folder)
              .put("type", "DirectoryOrCreate");
        });
    controlPlane.write(
        pod.file(), StoredConfiguration.yaml(manifest).getBytes(StandardCharsets.UTF_8), "0600");
  }

  private static ObjectNode item(ArrayNode list, String name) {
    return list.removeIf(each -> each.path("name").asText().equals(name))
        .addObject()
        .put("name", name);
  }

  @Override
  public boolean isCurrent(NodeShell controlPlane) {
    return Crictl.startOf(controlPlane, NodeFiles.API_SERVER)
        .filter(
            started ->
                started.getEpochSecond()
                    > KubeadmEncryption.written(controlPlane, KubeadmFiles.API_SERVER_MANIFEST))
        .isPresent();
  }

  @Override
  public void note(KubernetesClient client, int megabytes) {
    StoredConfiguration stored = KubeadmSettings.configuration(client).orElseThrow();
    flags(megabytes).forEach(stored::withApiServerArgument);
    FOLDERS.forEach(
        (name, folder) ->
            stored.withVolume(
                NodeFiles.API_SERVER,
                StoredConfiguration.YAML
                    .createObjectNode()
                    .put("name", name)
                    .put("hostPath", folder)
                    .put("mountPath", folder)
                    .put("pathType", "DirectoryOrCreate")));
    client
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(
            map ->
                new ConfigMapBuilder(map).addToData("ClusterConfiguration", stored.yaml()).build());
  }

  @Override
  public Optional<String> file(NodeShell controlPlane) {
    return NodeFiles.on(controlPlane).path(NodeFiles.API_SERVER, "audit-log-path");
  }
}
