package dev.firedrill.distribution.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class KubeadmExternalEtcdTest {

  /** As the guide of kubeadm creates it, with the data on another disk and a quota. */
  private static final String MANIFEST =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd, namespace: kube-system}
      spec:
        containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.5.12-0
          command:
          - etcd
          - --data-dir=/var/lib/etcd
          - --experimental-initial-corrupt-check=true
          - --listen-client-urls=https://10.0.0.31:2379
          - --quota-backend-bytes=8589934592
          - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
          volumeMounts:
          - {mountPath: /var/lib/etcd, name: etcd-data}
          - {mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs}
        volumes:
        - {name: etcd-certs, hostPath: {path: /etc/kubernetes/pki/etcd}}
        - {name: etcd-data, hostPath: {path: /mnt/ssd/etcd}}
      """;

  private static StaticPod pod(String manifest) {
    return StaticPod.parse("etcd.yaml", manifest.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void an_upgrade_changes_only_the_image_and_the_flags_of_its_version() {
    String upgraded =
        MANIFEST
            .replace("3.5.12-0", "3.6.8-0")
            .replace("experimental-initial-corrupt-check", "feature-gates=InitialCorruptCheck");
    StaticPod written = pod(upgraded.replace("/mnt/ssd", "/var/lib").replace("8589934592", "1"));
    assertThat(KubeadmExternalEtcd.upgraded(pod(MANIFEST), written))
        .usingRecursiveComparison()
        .ignoringCollectionOrder()
        .isEqualTo(pod(upgraded).pod());
  }

  @Test
  void etcdctl_uses_the_address_at_which_the_member_listens() {
    assertThat(pod(MANIFEST).etcdCredentials().endpoint()).isEqualTo("https://10.0.0.31:2379");
  }
}
