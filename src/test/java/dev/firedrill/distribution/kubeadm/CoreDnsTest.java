package dev.firedrill.distribution.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.scenario.TopologyFile;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Clusters with another DNS server than kubeadm installs, from public bug reports. */
class CoreDnsTest {

  private static final Version OLD = Version.parse("v1.36.8");
  private static final Version NEW = Version.parse("v1.37.3");
  private static final String SYSTEM = "kube-system";

  private final KubeadmDistribution kubeadm = new KubeadmDistribution();
  private KubernetesClient client;

  @BeforeEach
  void create() {
    Topology topology = TopologyFile.read(Path.of("clusters/single.yaml"));
    SimulatedCluster cluster = new SimulatedCluster(topology, OLD, new Simulation(3));
    kubeadm.bootstrap().initialise(cluster.shell(new NodeName("cp-1")), topology, OLD);
    client = cluster.kubernetes().client();
  }

  private List<UpgradeConflict> conflicts() {
    return kubeadm.upgrade().conflicts(client, NEW);
  }

  private void tag(String tag) {
    client
        .apps()
        .deployments()
        .inNamespace(SYSTEM)
        .withName("coredns")
        .edit(
            deployment -> {
              deployment
                  .getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .get(0)
                  .setImage("registry.example.org:5000/coredns:" + tag);
              return deployment;
            });
  }

  @Test
  void the_dns_server_that_kubeadm_installed_has_no_conflicts() {
    assertThat(conflicts()).isEmpty();
    assertThat(CoreDns.of(client).ignoredChecks()).isEmpty();
  }

  /** kubernetes#84326, kubean#1397: kubeadm only replaces versions that it knows. */
  @Test
  void an_image_that_kubeadm_cannot_replace_is_a_conflict() {
    tag("v1.6.2-100");
    assertThat(conflicts())
        .extracting(UpgradeConflict::observed)
        .containsExactly("the tag v1.6.2-100");
    tag("v9.0.0");
    assertThat(conflicts()).extracting(UpgradeConflict::observed).containsExactly("the tag v9.0.0");
    tag("1.13.1");
    assertThat(conflicts()).isEmpty();
  }

  @Test
  void a_plugin_that_kubeadm_does_not_know_is_advice_and_stops_no_upgrade() {
    client
        .configMaps()
        .inNamespace(SYSTEM)
        .withName("coredns")
        .edit(
            map -> {
              map.getData()
                  .computeIfPresent(
                      "Corefile",
                      (key, text) ->
                          text.replace(
                              "    loop\n", "    loop\n    template IN A {\n      x y\n    }\n"));
              return map;
            });
    assertThat(conflicts())
        .singleElement()
        .satisfies(each -> assertThat(each.advice()).isPresent())
        .extracting(UpgradeConflict::observed)
        .isEqualTo("plugins that kubeadm does not know: template");
    assertThat(CoreDns.of(client).ignoredChecks()).containsExactly("CoreDNSUnsupportedPlugins");
  }

  /** kubeadm#2358: kubeadm creates kube-dns, whose address another Service has. */
  @Test
  void a_dns_service_with_another_name_is_a_conflict() {
    Service service = client.services().inNamespace(SYSTEM).withName("kube-dns").get();
    client.services().inNamespace(SYSTEM).withName("kube-dns").delete();
    client
        .services()
        .inNamespace(SYSTEM)
        .resource(
            new ServiceBuilder()
                .withNewMetadata()
                .withName("coredns")
                .endMetadata()
                .withNewSpec()
                .withClusterIP(service.getSpec().getClusterIP())
                .withPorts(service.getSpec().getPorts())
                .endSpec()
                .build())
        .create();
    assertThat(conflicts())
        .extracting(UpgradeConflict::observed)
        .containsExactly("the name coredns");
  }

  @Test
  void a_removed_dns_server_comes_back_unless_kubeadm_is_told_otherwise() {
    client.apps().deployments().inNamespace(SYSTEM).withName("coredns").delete();
    assertThat(kubeadm.upgrade().returningAddOns(client)).containsOnlyKeys("CoreDNS");
    assertThat(CoreDns.of(client).ignoredChecks())
        .containsExactly("CoreDNSMigration", "CoreDNSUnsupportedPlugins");
  }

  @Test
  void with_v1beta3_an_add_on_stays_away_if_its_config_map_is_missing() {
    StoredConfiguration stored = StoredConfiguration.parse("apiVersion: kubeadm.k8s.io/v1beta3");
    client.apps().deployments().inNamespace(SYSTEM).withName("coredns").delete();
    assertThat(AddOnSettings.returning(client, stored))
        .containsEntry("CoreDNS", "delete the ConfigMap coredns");
    client.configMaps().inNamespace(SYSTEM).withName("coredns").delete();
    assertThat(AddOnSettings.returning(client, stored)).isEmpty();
  }
}
