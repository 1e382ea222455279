package dev.firedrill.run.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.NodeRole;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.DrainGround;
import dev.firedrill.ports.NodeShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RevertedSettingsTest {

  @Test
  void settings_of_one_kubelet_are_reverted_until_a_drop_in_file_has_them(@TempDir Path folder) {
    OperationContext context = DrainGround.in(folder).context();
    Upgrade upgrade = context.distribution().upgrade();
    assertThat(RevertedSettings.of(context.cluster(), upgrade)).isEmpty();

    NodeShell worker = context.cluster().shell(DrainGround.WORKER);
    String file = "/var/lib/kubelet/config.yaml";
    String usual = new String(worker.read(file), UTF_8);
    String own = "\nserverTLSBootstrap: true\nsystemReserved: {cpu: 50m}\n";
    worker.write(file, (usual + own).getBytes(UTF_8), "0600");
    assertThat(RevertedSettings.of(context.cluster(), upgrade))
        .hasSize(2)
        .contains("in the kubelet on worker-1, the upgrade reverts serverTLSBootstrap: true");

    worker.write("/etc/default/kubelet", "ARGS=--config-dir=/etc/k.d".getBytes(UTF_8), "0600");
    worker.write("/etc/k.d/own.conf", own.getBytes(UTF_8), "0600");
    assertThat(RevertedSettings.of(context.cluster(), upgrade)).isEmpty();

    worker.write(file, usual.getBytes(UTF_8), "0600");
    assertThat(context.distribution().certificates().places(worker, NodeRole.WORKER))
        .extracting(CertificatePlace::file)
        .contains("/var/lib/kubelet/pki/kubelet-server-current.pem");
  }
}
