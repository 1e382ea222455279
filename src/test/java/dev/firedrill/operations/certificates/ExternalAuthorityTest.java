package dev.firedrill.operations.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.BackUpEtcd;
import dev.firedrill.operations.backup.BackUpPki;
import dev.firedrill.operations.cluster.InstallNetwork;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.upgrade.LoadImages;
import dev.firedrill.operations.upgrade.Preflight;
import dev.firedrill.operations.upgrade.UpgradeFirstControlPlane;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.scenario.TopologyFile;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose CA keys are kept elsewhere, as in the external CA mode of kubeadm. */
class ExternalAuthorityTest {

  private static final NodeName NODE = new NodeName("cp-1");
  private static final String REQUESTS = "/etc/kubernetes/firedrill-signing-requests/";

  @TempDir Path folder;

  private OperationContext context;

  @BeforeEach
  void create() {
    Topology topology = TopologyFile.read(Path.of("clusters/single.yaml"));
    Version version = Version.parse("v1.36.8");
    SimulatedCluster cluster = new SimulatedCluster(topology, version, new Simulation(3));
    new KubeadmDistribution().bootstrap().initialise(cluster.shell(NODE), topology, version);
    cluster.time().sleep(Duration.ofSeconds(20));
    context = SimulatedGround.on(cluster, folder);
    RequiredCommand.run(shell(), RequiredCommand.remove("/etc/kubernetes/pki/ca.key"));
  }

  private NodeShell shell() {
    return context.shell(NODE);
  }

  @Test
  void the_backup_is_complete_without_the_key() {
    new BackUpEtcd().run(context);
    assertThat(new BackUpPki().run(context))
        .startsWith("7 files")
        .contains("the CA is external", "/etc/kubernetes/pki/ca.key");
  }

  @Test
  void a_renewal_writes_signing_requests() throws Exception {
    assertThatThrownBy(() -> new RenewCertificates(NODE).run(context))
        .hasMessageContaining("an external CA, whose key is not on the node")
        .hasMessageContaining(REQUESTS + "apiserver.csr")
        .hasMessageContaining(REQUESTS + "admin.conf.csr")
        .hasMessageNotContaining("etcd-server.csr");
    String request =
        new String(shell().read(REQUESTS + "apiserver.csr"), StandardCharsets.US_ASCII);
    try (PEMParser parser = new PEMParser(new StringReader(request))) {
      PKCS10CertificationRequest parsed = (PKCS10CertificationRequest) parser.readObject();
      assertThat(parsed.getSubject().toString()).isEqualTo("CN=kube-apiserver");
      assertThat(parsed.getRequestedExtensions().getExtensionOIDs()).isNotEmpty();
    }
  }

  @Test
  void the_control_plane_can_be_upgraded() {
    Version to = Version.parse("v1.37.3");
    new InstallNetwork().run(context);
    context.cluster().time().sleep(Duration.ofSeconds(30));
    new LoadImages(to).run(context);
    assertThat(new UpgradeFirstControlPlane(NODE, to).run(context)).contains("v1.37.3");
  }

  @Test
  void the_preflight_says_that_the_upgrade_renews_no_certificate_of_that_ca() {
    Version to = Version.parse("v1.37.3");
    // This cluster has no pod network and no worker node, so other checks fail.
    assertThatThrownBy(
            () -> new Preflight(to, to, Preflight.ANY_BACKUP, DrainOptions.NONE).run(context))
        .hasMessageContaining("without /etc/kubernetes/pki/ca.key, the upgrade does not renew");
  }
}
