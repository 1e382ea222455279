package dev.firedrill.distribution.kubeadm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.testing.ScriptedShell;
import org.junit.jupiter.api.Test;

class KubeadmDistributionTest {
  private final KubeadmDistribution kubeadm = new KubeadmDistribution();
  private final ScriptedShell shell = new ScriptedShell();

  private void file(String path, String text) {
    shell.having(path, text.getBytes(UTF_8));
  }

  private void manifest(String component, String flag) {
    file(
        "%s/%s.yaml".formatted(KubeadmFiles.MANIFESTS, component),
        "spec: {containers: [{name: a, command: [a, %s]}]}".formatted(flag));
  }

  @Test
  void the_port_is_that_of_the_manifest() {
    assertThat(kubeadm.apiPort(shell)).isEqualTo(6443);
    manifest("kube-apiserver", "--secure-port=8443");
    assertThat(kubeadm.apiPort(shell)).isEqualTo(8443);
  }

  /** The default of Kubespray. */
  @Test
  void etcd_as_a_service_is_refused_unless_a_static_pod_has_replaced_it() {
    shell.answering("systemctl show --property FragmentPath,DropInPaths --value etcd", "/etcd");
    file("/etcd", "ExecStart=/usr/local/bin/etcd");
    assertThatThrownBy(() -> kubeadm.requireSupported(shell))
        .hasMessageContaining("a systemd service, which Firedrill cannot back up or upgrade");
    manifest("etcd", "--name=a");
    kubeadm.requireSupported(shell);
  }

  @Test
  void another_folder_of_static_pods_is_refused_unless_it_is_a_link() {
    file(KubeadmFiles.KUBELET_CONFIGURATION, "staticPodPath: /etc/kubelet.d");
    kubeadm.requireSupported(shell);
    shell.refusing("test /etc/kubelet.d -ef");
    assertThatThrownBy(() -> kubeadm.requireSupported(shell))
        .hasMessageContaining("/etc/kubelet.d, so the kubelet does not read the manifests");
    file("/etc/default/kubelet", "ARGS=--pod-manifest-path=/etc/kubernetes/manifests/");
    kubeadm.requireSupported(shell);
  }
}
