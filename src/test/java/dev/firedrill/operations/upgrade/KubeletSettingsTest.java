package dev.firedrill.operations.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.DrainGround;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.testing.ScriptedShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletSettingsTest {

  private static final String FILE = "/var/lib/kubelet/config.yaml";

  private OperationContext context;
  private Upgrade upgrade;
  private NodeShell worker;
  private KubernetesClient client;

  @BeforeEach
  void create(@TempDir Path folder) {
    context = DrainGround.in(folder).context();
    upgrade = context.distribution().upgrade();
    worker = context.cluster().shell(DrainGround.WORKER);
    client = context.cluster().kubernetes().client();
  }

  private String file() {
    return new String(worker.read(FILE), UTF_8);
  }

  @Test
  void settings_of_one_kubelet_are_kept_and_those_of_the_cluster_are_added() {
    assertThat(upgrade.kubeletSettings(worker, client)).isEmpty();
    String own = "serverTLSBootstrap: true\nsystemReserved: {cpu: 50m}\n";
    worker.write(
        FILE, (file().replace("rotateCertificates: true\n", "") + own).getBytes(UTF_8), "0600");
    assertThat(upgrade.kubeletSettings(worker, client))
        .extracting(UpgradeConflict::observed)
        .containsExactly(
            "only this kubelet has serverTLSBootstrap: true, systemReserved: {\"cpu\":\"50m\"}",
            "the upgrade adds rotateCertificates: true");

    upgrade.applyToNode(worker, client);
    assertThat(file()).contains("serverTLSBootstrap: true", "50m", "rotateCertificates: true");
  }

  @Test
  void the_served_certificate_follows_a_drop_in_file() {
    worker.write("/etc/default/kubelet", "ARGS=--config-dir=/etc/k.d".getBytes(UTF_8), "0600");
    worker.write("/etc/k.d/own.conf", "serverTLSBootstrap: true".getBytes(UTF_8), "0600");
    assertThat(context.distribution().certificates().places(worker, NodeRole.WORKER))
        .extracting(CertificatePlace::file)
        .contains("/var/lib/kubelet/pki/kubelet-server-current.pem");
  }

  @Test
  void a_worker_node_needs_no_kubectl() {
    NodeShell without = new ScriptedShell().lacking("kubectl");
    assertThat(upgrade.notYet(without)).isEmpty();
    assertThat(upgrade.notYet(new ScriptedShell().refusing("kubectl"))).isPresent();
  }
}
