package dev.firedrill.distribution.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedSettingsTest {
  @Test
  void a_rebuilt_api_server_keeps_its_audit_log() {
    String manifest =
        """
   spec:
     volumes: [{name: logs, hostPath: {path: /srv/audit, type: Directory}}]
     containers:
       - name: kube-apiserver
         command: [kube-apiserver, --audit-log-maxage=30, --bind-address=10.0.0.1, --secure-port=6443]
         volumeMounts: [{name: logs, mountPath: /audit}]
   """;
    SavedSettings saved =
        new SavedSettings(
            Map.of(KubeadmFiles.API_SERVER_MANIFEST, manifest.getBytes(StandardCharsets.UTF_8)),
            new Machine(new NodeName("cp-1"), NodeRole.CONTROL_PLANE, "10.0.0.1"));
    assertThat(saved.addTo("kind: InitConfiguration\n---\nkind: ClusterConfiguration\n"))
        .contains("audit-log-maxage", "\"30\"", "/srv/audit", "DirectoryOrCreate")
        .doesNotContain("bind-address", "secure-port");
  }
}
