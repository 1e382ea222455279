package dev.firedrill.operations;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.backend.simulated.SimulatedCluster;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.commandline.CertificateReissue;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.BackUpConfiguration;
import dev.firedrill.operations.backup.BackUpEtcd;
import dev.firedrill.operations.backup.RestoreEtcd;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.certificates.CheckCertificates;
import dev.firedrill.operations.certificates.RenewKubeletCertificate;
import dev.firedrill.operations.cluster.EncryptSecrets;
import dev.firedrill.operations.cluster.InstallNetwork;
import dev.firedrill.operations.cluster.StartControlPlane;
import dev.firedrill.operations.cluster.StopControlPlane;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.SimulatedGround;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.upgrade.LoadImages;
import dev.firedrill.operations.upgrade.Preflight;
import dev.firedrill.operations.upgrade.UpgradeFirstControlPlane;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.scenario.TopologyFile;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clusters that were set up differently, as their owners describe them in public bug reports. */
class CustomizedClusterTest {

  private static final NodeName NODE = new NodeName("cp-1");
  private static final Version VERSION = Version.parse("v1.36.8");
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";

  @TempDir Path folder;

  private SimulatedCluster cluster;
  private OperationContext context;

  @BeforeEach
  void create() {
    Topology topology = TopologyFile.read(Path.of("clusters/single.yaml"));
    cluster = new SimulatedCluster(topology, VERSION, new Simulation(3));
    new KubeadmDistribution().bootstrap().initialise(shell(), topology, VERSION);
    context = SimulatedGround.on(cluster, folder);
    new InstallNetwork().run(context);
    pass(Duration.ofSeconds(30));
  }

  private NodeShell shell() {
    return cluster.shell(NODE);
  }

  private KubernetesClient client() {
    return cluster.kubernetes().client();
  }

  private void pass(Duration time) {
    cluster.time().sleep(time);
  }

  private void replace(String file, String old, String changed) {
    String before = new String(shell().read(file), UTF_8);
    shell().write(file, before.replace(old, changed).getBytes(UTF_8), "0600");
  }

  /** A certificate of the PKI folder, signed again by the CA of the cluster. */
  private String reissued(String file, Duration validity) {
    String pki = "/etc/kubernetes/pki/";
    return new CertificateReissue(shell().read(pki + "ca.crt"), shell().read(pki + "ca.key"))
        .of(shell().read(pki + file), context.now(), context.now().plus(validity));
  }

  private void move(String from, String to) {
    RequiredCommand.run(shell(), RequiredCommand.move(from, to));
  }

  private void create(String name) {
    client()
        .configMaps()
        .inNamespace("default")
        .resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
  }

  /** kubeadm#3044. */
  @Test
  void a_restore_uses_the_data_folder_of_etcd() {
    move(MANIFESTS + "etcd.yaml", "/root/etcd.yaml");
    pass(Duration.ofMinutes(1));
    move("/var/lib/etcd/member", "/data/etcd/member");
    move("/root/etcd.yaml", MANIFESTS + "etcd.yaml");
    replace(MANIFESTS + "etcd.yaml", "/var/lib/etcd", "/data/etcd");
    pass(Duration.ofMinutes(2));
    create("earlier");
    new BackUpEtcd().run(context);
    create("later");
    new StopControlPlane().run(context);
    new RestoreEtcd(List.of(), false, "", false).run(context);
    new StartControlPlane(List.of()).run(context);
    assertThat(RequiredCommand.exists(shell(), "/var/lib/etcd/member")).isFalse();
    assertThat(client().configMaps().inNamespace("default").withName("earlier").get()).isNotNull();
    assertThat(client().configMaps().inNamespace("default").withName("later").get()).isNull();
  }

  @Test
  void certificates_in_another_folder_are_all_listed() {
    List<String> usual = certificates();
    move("/etc/kubernetes/pki", "/etc/kubernetes/ssl");
    for (String component :
        List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
      replace(MANIFESTS + component + ".yaml", "/etc/kubernetes/pki", "/etc/kubernetes/ssl");
    }
    replace("/var/lib/kubelet/config.yaml", "/etc/kubernetes/pki", "/etc/kubernetes/ssl");
    assertThat(certificates())
        .hasSameSizeAs(usual)
        .contains("/etc/kubernetes/ssl/apiserver.crt", "/etc/kubernetes/ssl/etcd/server.crt");
    RequiredCommand.run(shell(), RequiredCommand.remove("/etc/kubernetes/ssl/apiserver.crt"));
    assertThatThrownBy(this::certificates)
        .hasMessageContaining("/etc/kubernetes/ssl/apiserver.crt");
  }

  private List<String> certificates() {
    return CertificateReport.of(context, Duration.ofDays(30)).entries().stream()
        .map(CertificateReport.Entry::file)
        .toList();
  }

  /** kubeadm#2916. */
  @Test
  void an_embedded_certificate_of_the_kubelet_is_reported_and_renewed() {
    String pem =
        new String(shell().read("/var/lib/kubelet/pki/kubelet-client-current.pem"), US_ASCII);
    String file = "/var/lib/kubelet/pki/kubelet-client-current.pem";
    replace(KUBELET_CONF, "client-certificate: " + file, "client-certificate-data: " + base64(pem));
    replace(KUBELET_CONF, "client-key: " + file, "client-key-data: " + base64(pem));
    assertThatThrownBy(() -> new CheckCertificates(Duration.ofDays(400), false).run(context))
        .hasMessageContaining(KUBELET_CONF);
    new RenewKubeletCertificate(NODE).run(context);
    pass(Duration.ofSeconds(30));
    assertThat(client().nodes().withName("cp-1").get().getStatus().getConditions())
        .anyMatch(each -> each.getType().equals("Ready") && each.getStatus().equals("True"));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(US_ASCII));
  }

  @Test
  void the_configuration_of_kubeadm_keeps_its_form() {
    new EncryptSecrets().run(context);
    assertThat(
            client()
                .configMaps()
                .inNamespace("kube-system")
                .withName("kubeadm-config")
                .get()
                .getData()
                .get("ClusterConfiguration"))
        .contains("kubeadm.k8s.io/v1beta4", "name: encryption-provider-config");
    Version to = Version.parse("v1.37.3");
    new LoadImages(to).run(context);
    assertThat(new UpgradeFirstControlPlane(NODE, to).run(context)).contains("v1.37.3");
    assertThat(shell().run(Command.of("cat", MANIFESTS + "kube-apiserver.yaml")).stdout())
        .contains("--encryption-provider-config=");
  }

  @Test
  void preflight_refuses_another_container_runtime() {
    Preflight preflight = new Preflight(VERSION, VERSION, Preflight.ANY_BACKUP, DrainOptions.NONE);
    RequiredCommand.run(shell(), Command.of("systemctl", "stop", "kubelet"));
    Node node = client().nodes().withName("cp-1").get();
    node.getStatus().getNodeInfo().setContainerRuntimeVersion("cri-o://1.36.1");
    client().resource(node).updateStatus();
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining("cri-o://1.36.1, with which Firedrill cannot load images");
  }

  @ParameterizedTest
  @CsvSource({
    "serverTLSBootstrap: true, /var/lib/kubelet/pki/kubelet-server-current.pem",
    "tlsCertFile: /etc/ssl/node.crt, /etc/ssl/node.crt"
  })
  void the_certificate_that_the_kubelet_serves_is_listed(String setting, String file) {
    shell().write(file, shell().read("/var/lib/kubelet/pki/kubelet-client-current.pem"), "0600");
    String kind = "kind: KubeletConfiguration";
    replace("/var/lib/kubelet/config.yaml", kind, kind + "\n" + setting);
    assertThat(certificates()).contains(file).doesNotContain("/var/lib/kubelet/pki/kubelet.crt");
  }

  @Test
  void preflight_names_a_certificate_that_the_upgrade_shortens() {
    Version to = Version.parse("v1.37.3");
    Preflight preflight = new Preflight(to, to, Preflight.ANY_BACKUP, DrainOptions.NONE);
    String pki = "/etc/kubernetes/pki/";
    // The worker has not joined, so preflight fails.
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageNotContaining("certificateValidityPeriod");
    String longer = reissued("apiserver.crt", Duration.ofDays(3000));
    shell().write(pki + "apiserver.crt", longer.getBytes(US_ASCII), "0644");
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining("certificateValidityPeriod");
  }

  @Test
  void a_missing_file_of_a_flag_fails_the_preflight_and_is_named_by_the_backup() {
    String file = "/etc/kubernetes/pki/oidc.pem";
    Preflight preflight = new Preflight(VERSION, VERSION, Preflight.ANY_BACKUP, DrainOptions.NONE);
    shell().write(file, shell().read("/etc/kubernetes/pki/ca.crt"), "0600");
    replace(
        MANIFESTS + "kube-apiserver.yaml",
        "--secure-port=6443",
        "--secure-port=6443\n    - --oidc-ca-file=" + file);
    pass(Duration.ofMinutes(1));
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageNotContaining("needs after a restart");
    RequiredCommand.run(shell(), RequiredCommand.remove(file));
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining(file + ", which the node needs");
    new BackUpEtcd().run(context);
    assertThat(new BackUpConfiguration().run(context)).contains(file + ", which does not exist");
  }

  @Test
  void the_client_certificates_of_webhooks_are_listed() {
    String pki = "/etc/kubernetes/pki/";
    byte[] ending = reissued("front-proxy-client.crt", Duration.ofDays(9)).getBytes(US_ASCII);
    String inline = "client-certificate-data: " + Base64.getEncoder().encodeToString(ending);
    shell().write(pki + "hook.crt", ending, "0600");
    String port = "--secure-port=6443";
    Map.of("audit", "client-certificate: hook.crt", "authorization", inline)
        .forEach(
            (hook, user) -> {
              String file = pki + hook + ".conf";
              shell()
                  .write(file, "users: [{user: {%s}}]".formatted(user).getBytes(US_ASCII), "0600");
              replace(
                  MANIFESTS + "kube-apiserver.yaml",
                  port,
                  "%s\n    - --%s-webhook-config-file=%s".formatted(port, hook, file));
            });
    pass(Duration.ofMinutes(1));
    assertThat(CertificateReport.of(context, Duration.ofDays(30)).alerts())
        .extracting(CertificateReport.Entry::file)
        .containsExactlyInAnyOrder(pki + "hook.crt", pki + "authorization.conf");
  }

  @Test
  void an_ending_ca_fails_the_preflight_in_a_chain_and_only_alerts_in_a_bundle() {
    String pki = "/etc/kubernetes/pki/";
    String file = pki + "own.pem";
    String ending = reissued("ca.crt", Duration.ofHours(1));
    String chain = new String(shell().read(pki + "apiserver.crt"), US_ASCII) + ending;
    shell().write(file, chain.getBytes(US_ASCII), "0600");
    String port = "--secure-port=6443";
    replace(MANIFESTS + "kube-apiserver.yaml", port, port + "\n    - --oidc-ca-file=" + file);
    pass(Duration.ofMinutes(1));
    Preflight preflight = new Preflight(VERSION, VERSION, Preflight.ANY_BACKUP, DrainOptions.NONE);
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining("CN=kubernetes expires")
        .hasMessageNotContaining("this bundle");
    String bundle = new String(shell().read(pki + "front-proxy-ca.crt"), US_ASCII) + ending;
    shell().write(file, bundle.getBytes(US_ASCII), "0600");
    // The worker has not joined, so preflight fails.
    assertThatThrownBy(() -> preflight.run(context)).hasMessageContaining("this bundle");
    assertThat(CertificateReport.of(context, Duration.ofDays(30)).alerts())
        .extracting(CertificateReport.Entry::file)
        .containsExactly(file);
  }

  @Test
  void an_upgrade_does_not_add_removed_fields_of_coredns_again() {
    Resource<Deployment> dns =
        client().apps().deployments().inNamespace("kube-system").withName("coredns");
    dns.patch(
        PatchContext.of(PatchType.JSON),
        """
        [{"op": "remove", "path": "/spec/template/spec/containers/0/resources/limits"},
         {"op": "remove", "path": "/spec/template/spec/containers/0/ports/2"},
         {"op": "remove", "path": "/spec/template/spec/volumes/0/configMap/items"},
         {"op": "remove", "path": "/spec/template/spec/affinity"}]""");
    assertThat(context.distribution().upgrade().keptSettings(List.of(shell()), client()))
        .containsExactly(
            "removed affinity, removed containers.coredns.ports.metrics, removed containers.coredns.resources.limits,"
                + " removed volumes.config-volume.configMap.items of the Deployment coredns");
    Version to = Version.parse("v1.37.3");
    new LoadImages(to).run(context);
    new UpgradeFirstControlPlane(NODE, to).run(context);
    Container container = dns.get().getSpec().getTemplate().getSpec().getContainers().get(0);
    assertThat(container.getImage()).endsWith("v1.14.6");
    assertThat(container.getResources().getLimits()).isEmpty();
    assertThat(container.getReadinessProbe()).isNotNull();
    assertThat(Serialization.asYaml(dns.get().getSpec()))
        .doesNotContain("podAntiAffinity", "items", "9153");
    assertThat(container.getResources().getRequests()).containsKey("memory");
  }

  @Test
  void a_certificate_of_another_issuer_is_named_by_the_preflight_and_saved_with_its_key() {
    String pki = "/etc/kubernetes/pki/";
    Preflight preflight = new Preflight(VERSION, VERSION, Preflight.ANY_BACKUP, DrainOptions.NONE);
    // The worker has not joined, so preflight fails.
    assertThatThrownBy(() -> preflight.run(context)).hasMessageNotContaining("its issuer is");
    byte[] other = shell().read(pki + "front-proxy-client.crt");
    shell().write(pki + "etcd/healthcheck-client.crt", other, "0644");
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining(
            "healthcheck-client.crt on node cp-1: its issuer is CN=front-proxy-ca");
    RequiredCommand.run(shell(), RequiredCommand.remove(pki + "etcd/ca.key"));
    assertThatThrownBy(() -> preflight.run(context)).hasMessageNotContaining("its issuer is");
    assertThat(context.distribution().backup().configuration(shell(), NodeRole.CONTROL_PLANE))
        .containsEntry(pki + "etcd/healthcheck-client.crt", other)
        .containsKeys(
            pki + "etcd/peer.key", "/etc/kubernetes/admin.conf", "/var/lib/kubelet/config.yaml");
  }

  @Test
  void a_backup_has_the_files_of_the_kubelet_and_preflight_names_an_ending_certificate() {
    String ending = reissued("apiserver.crt", Duration.ofDays(19));
    Map<String, String> files =
        Map.of(
            "/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--config-dir=/etc/kubelet.d",
            "/etc/kubelet.d/10-own.conf", "tlsCertFile: /etc/ssl/node.crt",
            "/etc/ssl/node.crt", ending);
    files.forEach((path, text) -> shell().write(path, text.getBytes(US_ASCII), "0600"));
    assertThat(
            context.distribution().backup().configuration(shell(), NodeRole.CONTROL_PLANE).keySet())
        .containsAll(files.keySet());
    Preflight preflight = new Preflight(VERSION, VERSION, Preflight.ANY_BACKUP, DrainOptions.NONE);
    assertThatThrownBy(() -> preflight.run(context))
        .hasMessageContaining("these certificates end: kubelet-serving");
  }

  @Test
  void a_backup_has_the_configuration_that_an_own_static_pod_mounts() {
    String pod =
        """
        apiVersion: v1
        kind: Pod
        metadata: {name: haproxy, namespace: kube-system}
        spec:
          containers:
            - name: haproxy
              image: haproxy
              volumeMounts: [{name: settings, mountPath: /conf}, {name: log, mountPath: /log}]
          volumes:
            - {name: settings, hostPath: {path: /etc/haproxy/}}
            - {name: log, hostPath: {path: /var/log/haproxy.log, type: File}}
        """;
    shell().write("/etc/haproxy/haproxy.cfg", "global".getBytes(US_ASCII), "0644");
    shell().write("/var/log/haproxy.log", "started".getBytes(US_ASCII), "0644");
    shell().write(MANIFESTS + "haproxy.yaml", pod.getBytes(US_ASCII), "0600");
    shell().write("/etc/containerd/config.toml", "version = 3".getBytes(US_ASCII), "0644");
    shell().write("/etc/kubernetes/my patches/etcd.yaml~", "{}".getBytes(US_ASCII), "0644");
    shell().write("/etc/kubernetes/snapshot.db", new byte[2 << 20], "0644");
    assertThat(context.distribution().backup().configuration(shell(), NodeRole.CONTROL_PLANE))
        .containsKeys(MANIFESTS + "haproxy.yaml", "/etc/haproxy/haproxy.cfg")
        .containsKeys("/etc/containerd/config.toml", "/etc/kubernetes/my patches/etcd.yaml~")
        .doesNotContainKeys("/var/log/haproxy.log", "/etc/kubernetes/snapshot.db");
    assertThat(new BackUpConfiguration().run(context))
        .endsWith("not saved: files of worker nodes, data of volumes, /var/log/haproxy.log");
  }
}
