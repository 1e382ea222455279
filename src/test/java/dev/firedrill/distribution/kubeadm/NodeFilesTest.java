package dev.firedrill.distribution.kubeadm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.testing.ScriptedShell;
import org.junit.jupiter.api.Test;

class NodeFilesTest {

  private static final String MANIFESTS = "/etc/kubernetes/manifests/";

  /** kubeadm with certificatesDir, an etcd data folder and an argument in the long form. */
  private static final String ETCD =
      """
      spec:
        containers:
        - command: [etcd, --data-dir=/var/lib/etcd, --trusted-ca-file, /etc/kubernetes/pki/etcd/ca.crt]
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: etcd-data}
          - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
        volumes:
        - {name: etcd-data, hostPath: {path: /mnt/ssd/etcd/}}
        - {name: etcd-certs, hostPath: {path: /srv/pki/etcd}}
      """;

  private static final String API_SERVER =
      """
      spec:
        containers:
        - command: [kube-apiserver]
          args: [--client-ca-file=/srv/pki/ca.crt]
          volumeMounts: [{mountPath: /srv/pki, name: k8s-certs, readOnly: true}]
        volumes: [{name: k8s-certs, hostPath: {path: /srv/pki}}]
      """;

  private final ScriptedShell node = new ScriptedShell();

  private void file(String path, String content) {
    node.having(path, content.getBytes(UTF_8));
  }

  @Test
  void a_machine_without_kubernetes_has_the_defaults_of_kubeadm() {
    NodeFiles files = NodeFiles.on(node);
    assertThat(files.pki()).isEqualTo("/etc/kubernetes/pki");
    assertThat(files.etcdPki()).isEqualTo("/etc/kubernetes/pki/etcd");
    assertThat(files.etcdData()).isEqualTo("/var/lib/etcd");
    assertThat(files.kubeletClient()).isEqualTo("/var/lib/kubelet/pki/kubelet-client-current.pem");
  }

  @Test
  void folders_are_those_of_the_manifests_as_the_node_names_them() {
    file(MANIFESTS + "etcd.yaml", ETCD);
    file(MANIFESTS + "kube-apiserver.yaml", API_SERVER);
    NodeFiles files = NodeFiles.on(node);
    assertThat(files.pki()).isEqualTo("/srv/pki");
    assertThat(files.etcdPki()).isEqualTo("/srv/pki/etcd");
    assertThat(files.etcdData()).isEqualTo("/mnt/ssd/etcd");
    assertThat(StaticPod.require(node, "etcd").etcdCredentials())
        .isEqualTo(
            new Etcd.Credentials(
                "/etc/kubernetes/pki/etcd/ca.crt",
                "/etc/kubernetes/pki/etcd/healthcheck-client.crt",
                "/etc/kubernetes/pki/etcd/healthcheck-client.key"));
  }

  @Test
  void a_stopped_component_still_tells_where_its_files_are() {
    file(KubeadmFiles.STOPPED + "/etcd.yaml", ETCD);
    assertThat(NodeFiles.on(node).etcdData()).isEqualTo("/mnt/ssd/etcd");
  }

  @Test
  void a_worker_knows_the_certificate_folder_from_the_kubelets_configuration() {
    file(
        "/var/lib/kubelet/config.yaml",
        "authentication: {x509: {clientCAFile: /srv/pki/ca.crt}}\n");
    assertThat(NodeFiles.on(node).pki()).isEqualTo("/srv/pki");
  }

  @Test
  void the_kubelets_certificate_is_linked_or_embedded_in_its_kubeconfig() {
    String kubeconfig = "users: [{name: default-auth, user: {%s}}]\n";
    file("/etc/kubernetes/kubelet.conf", kubeconfig.formatted("client-certificate: /k/client.pem"));
    assertThat(NodeFiles.on(node).kubeletClient()).isEqualTo("/k/client.pem");
    file("/etc/kubernetes/kubelet.conf", kubeconfig.formatted("client-certificate-data: QUJD"));
    assertThat(NodeFiles.on(node).kubeletClient()).isEqualTo("/etc/kubernetes/kubelet.conf");
  }

  @Test
  void a_manifest_that_is_no_pod_is_reported_with_its_path() {
    file(MANIFESTS + "etcd.yaml", "- not a pod\n");
    assertThatThrownBy(() -> NodeFiles.on(node).etcdData())
        .isInstanceOf(UnexpectedContent.class)
        .hasMessageContaining("on node cp-1, /etc/kubernetes/manifests/etcd.yaml");
  }

  @Test
  void a_bundle_of_client_cas_is_not_in_the_certificate_folder() {
    file(
        MANIFESTS + "kube-apiserver.yaml",
        API_SERVER.replace(
            "/srv/pki/ca.crt",
            "/etc/own/ca.crt, --kubelet-client-certificate=/srv/pki/apiserver-kubelet-client.crt"));
    assertThat(NodeFiles.on(node).pki()).isEqualTo("/srv/pki");
  }

  @Test
  void etcd_with_certificates_of_another_tool_is_refused() {
    file(MANIFESTS + "etcd.yaml", ETCD);
    new KubeadmDistribution().requireSupported(node);
    file(MANIFESTS + "etcd.yaml", ETCD.replace("ca.crt", "ca.pem"));
    assertThatThrownBy(() -> new KubeadmDistribution().requireSupported(node))
        .hasMessageContaining("ca.pem, so kubeadm does not manage them");
  }
}
