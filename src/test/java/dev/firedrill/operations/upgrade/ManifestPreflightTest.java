package dev.firedrill.operations.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.cluster.SystemPods;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.scenario.TopologyFile;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestPreflightTest {

  private static final Version VERSION = Version.parse("v1.36.8");

  @TempDir Path folder;

  private SimulatedCluster cluster;

  @BeforeEach
  void create() {
    Topology topology = TopologyFile.read(Path.of("clusters/single.yaml"));
    cluster = new SimulatedCluster(topology, VERSION, new Simulation(3));
    new KubeadmDistribution().bootstrap().initialise(shell(), topology, VERSION);
    cluster.time().sleep(Duration.ofSeconds(20));
  }

  private NodeShell shell() {
    return cluster.shell(new NodeName("cp-1"));
  }

  private void edit(String component, String old, String changed) {
    String file = "/etc/kubernetes/manifests/" + component + ".yaml";
    String before = new String(shell().read(file), UTF_8);
    assertThat(before).contains(old);
    shell().write(file, before.replace(old, changed).getBytes(UTF_8), "0600");
    cluster.time().sleep(Duration.ofMinutes(1));
  }

  private String moved(String key, String configuration) {
    assertThat(configuration).contains("dataDir: /var/lib/etcd");
    return configuration.replace("dataDir: /var/lib/etcd", "dataDir: /data/etcd");
  }

  private String checked() {
    OperationContext context = SimulatedGround.on(cluster, folder);
    Checks checks = new Checks(context);
    new ManifestPreflight(context, checks).check(RevertedSettings.PERMITTED);
    return checks.conclude("preflight", "repair them");
  }

  @Test
  void a_cluster_as_kubeadm_created_it_keeps_its_flags() {
    assertThat(checked()).isEqualTo("0 checks passed");
  }

  @Test
  void flags_that_only_a_manifest_has_are_advice() {
    edit(
        "kube-apiserver",
        "    - --secure-port=6443",
        "    - --secure-port=6443\n    - --oidc-issuer-url=https://sso.example.org");
    edit("kube-apiserver", "--authorization-mode=Node,RBAC", "--authorization-mode=Node,RBAC,ABAC");
    assertThat(checked())
        .contains("removes --oidc-issuer-url=https://sso.example.org from kube-apiserver")
        .contains(
            "changes --authorization-mode of kube-apiserver from Node,RBAC,ABAC to Node,RBAC");
  }

  @Test
  void changed_values_of_flags_that_kubeadm_calculates_are_advice() {
    String issuer = "    - --service-account-issuer=";
    edit("kube-apiserver", issuer, issuer + "https://oidc.example.org\n" + issuer);
    edit("etcd", "http://127.0.0.1:2381", "http://0.0.0.0:2381");
    configure("podSubnet: 10.244.0.0/16", "podSubnet: 10.245.0.0/16");
    assertThat(checked())
        .contains(
            "from https://oidc.example.org and https://kubernetes.default.svc.cluster.local to")
        .contains("--listen-metrics-urls of etcd from http://0.0.0.0:2381 to http://127.0.0.1:2381")
        .contains("--cluster-cidr of kube-controller-manager from 10.244.0.0/16 to 10.245.0.0/16");
  }

  /** kubeadm#3026: a load balancer on the same machine, and the port that it shares. */
  @Test
  void an_address_of_the_node_is_kept() {
    edit(
        "kube-apiserver",
        "--secure-port=6443",
        "--secure-port=6443\n    - --bind-address=172.30.1.11");
    assertThat(RevertedSettings.REFUSED.run(SimulatedGround.on(cluster, folder)))
        .isEqualTo("0 checks passed");
    new KubeadmDistribution().upgrade().applyToControlPlane(shell(), cluster.kubernetes().client());
    assertThat(new String(shell().read("/etc/kubernetes/manifests/kube-apiserver.yaml"), UTF_8))
        .contains("--bind-address=172.30.1.11\n    image: ");
  }

  @Test
  void another_first_issuer_is_refused() {
    String issuer = "    - --service-account-issuer=";
    String own = "{name: service-account-issuer, value: 'https://oidc.example.org'}";
    String usual = own.replace("oidc.example.org", "kubernetes.default.svc.cluster.local");
    edit("kube-apiserver", issuer, issuer + "https://oidc.example.org\n" + issuer);
    String grace = "  - name: shutdown-watch-termination-grace-period";
    configure(grace, "  - %s\n  - %s\n%s".formatted(usual, own, grace));
    assertThat(checked()).contains("changes --service-account-issuer");
    configure(usual + "\n  - " + own, own + "\n  - " + usual);
    assertThat(checked()).doesNotContain("issuer");
    assertThat(new KubeadmDistribution().upgrade().manualFlags(shell()))
        .contains(
            "--service-account-issuer=https://oidc.example.org as the first issuer of kube-apiserver");
  }

  @Test
  void a_removed_flag_of_kubeadm_is_advice() {
    edit("kube-apiserver", "    - --enable-bootstrap-token-auth=true\n", "");
    assertThat(checked())
        .contains("--enable-bootstrap-token-auth of kube-apiserver from unset to true");
  }

  @Test
  void a_backup_has_the_static_pods_of_the_operator() {
    String file = "/etc/kubernetes/manifests/kube-vip.yaml";
    shell().write(file, "kind: Pod".getBytes(UTF_8), "0600");
    assertThat(new KubeadmDistribution().backup().configuration(shell(), NodeRole.CONTROL_PLANE))
        .containsKey(file);
  }

  @Test
  void a_flag_that_only_the_configuration_has_is_advice() {
    configure("scheduler: {}", "scheduler: {extraArgs: [{name: config, value: /old.yaml}]}");
    assertThat(checked()).contains("the upgrade adds --config=/old.yaml to kube-scheduler");
  }

  @Test
  void an_upgrade_that_would_start_an_empty_etcd_is_refused() {
    cluster
        .kubernetes()
        .client()
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(
            map -> {
              map.getData().computeIfPresent("ClusterConfiguration", this::moved);
              return map;
            });
    assertThatThrownBy(this::checked)
        .hasMessageContaining("changes --data-dir of etcd from /var/lib/etcd to /data/etcd")
        .hasMessageContaining("kubeadm-config");
  }

  /** kubeadm#3137: a cluster whose pod network replaces kube-proxy. */
  @Test
  void an_upgrade_that_would_install_kube_proxy_again_is_advice() {
    cluster
        .kubernetes()
        .client()
        .apps()
        .daemonSets()
        .inNamespace("kube-system")
        .withName("kube-proxy")
        .delete();
    assertThat(checked()).contains("kube-proxy", "proxy: {disabled: true}");
    configure("proxy: {}", "proxy: {disabled: true}");
    assertThat(checked()).isEqualTo("0 checks passed");
  }

  private void configure(String old, String changed) {
    cluster
        .kubernetes()
        .client()
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(
            map -> {
              map.getData()
                  .computeIfPresent(
                      "ClusterConfiguration", (key, text) -> text.replace(old, changed));
              return map;
            });
  }

  @Test
  void a_flag_that_would_be_lost_fails_unless_it_is_permitted() {
    OperationContext context = SimulatedGround.on(cluster, folder);
    assertThat(RevertedSettings.REFUSED.run(context)).isEqualTo("0 checks passed");
    edit("kube-apiserver", "--secure-port=6443", "--secure-port=6443\n    - --profiling=false");
    assertThatThrownBy(() -> RevertedSettings.REFUSED.run(context))
        .hasMessageContaining("removes --profiling=false")
        .hasMessageContaining("--revert-settings");
    assertThat(RevertedSettings.PERMITTED.run(context)).contains("advice:", "--profiling=false");
  }

  @Test
  void a_copy_of_a_manifest_is_refused() {
    String file = "/etc/kubernetes/manifests/kube-scheduler.yaml";
    shell().write(file + ".bak", shell().read(file), "0600");
    assertThatThrownBy(this::checked).hasMessageContaining("the copy " + file + ".bak");
  }

  @Test
  void an_sni_certificate_is_listed_or_reported_as_missing() {
    shell()
        .write(
            "/etc/kubernetes/pki/sni.crt",
            shell().read("/etc/kubernetes/pki/apiserver.crt"),
            "0600");
    edit(
        "kube-apiserver",
        "--secure-port=6443",
        "--secure-port=6443\n    - --tls-sni-cert-key=/etc/kubernetes/pki/sni.crt,/etc/kubernetes/pki/sni.key");
    assertThat(new KubeadmDistribution().certificates().inUse(shell(), NodeRole.CONTROL_PLANE))
        .anyMatch(each -> each.name().equals("sni.crt"));
    OperationContext context = SimulatedGround.on(cluster, folder);
    assertThat(CertificateReport.missing(context)).isEmpty();
    shell().run(RequiredCommand.remove("/etc/kubernetes/pki/sni.crt"));
    assertThat(CertificateReport.missing(context))
        .singleElement()
        .asString()
        .contains("cp-1", "sni.crt");
  }

  @Test
  void a_component_that_does_not_run_is_refused() {
    edit("kube-scheduler", "kube-scheduler:v1.36.8", "kube-scheduler:missing");
    assertThat(
            SystemPods.ready(
                    cluster.kubernetes().client(),
                    pod -> !SystemPods.isEssential(pod.getMetadata(), pod.getSpec()))
                .look()
                .get()
                .toString())
        .contains("kube-scheduler-cp-1");
  }
}
