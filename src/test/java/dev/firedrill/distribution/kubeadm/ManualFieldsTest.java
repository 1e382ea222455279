package dev.firedrill.distribution.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.distribution.UpgradeConflict;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ManualFieldsTest {

  private static final StaticPod POD =
      StaticPod.parse(
          "kube-apiserver.yaml",
          """
    spec:
      hostAliases: [{ip: 10.0.0.1, hostnames: [sso]}]
      volumes: [{name: audit, hostPath: {path: /srv/audit}}]
      containers:
        - name: kube-apiserver
          command: [kube-apiserver, --audit-policy-file=/audit/p.yaml, --audit-log-path=/audit/log, --client-ca-file=/pki/ca.crt]
          env: [{name: GOGC, value: "50"}]
          resources: {requests: {cpu: 300m}}
          volumeMounts: [{name: audit, mountPath: /audit}, {name: k8s-certs, mountPath: /pki}]
    """
              .getBytes(StandardCharsets.UTF_8));

  private static final String FLAG = "extraArgs: [{name: audit-policy-file, value: /audit/p.yaml}]";

  private static List<UpgradeConflict> with(String apiServer) {
    StoredConfiguration stored = StoredConfiguration.parse("apiServer: {" + apiServer + "}");
    return ManualFields.in(POD, stored.settings().get(1), stored);
  }

  @Test
  void a_flag_that_would_lose_its_volume_stops_the_upgrade() {
    assertThat(with("").get(0).advice()).isPresent();
    assertThat(with(FLAG).get(0).advice()).isEmpty();
    assertThat(with(FLAG + ", extraVolumes: [{mountPath: /audit}]"))
        .extracting(UpgradeConflict::observed)
        .containsExactly("the upgrade reverts hostAliases, resources, the variable GOGC");
  }

  @Test
  void a_backup_needs_all_sni_certificates() {
    StaticPod pod =
        StaticPod.parse(
            "api.yaml",
            "spec: {containers: [{name: kube-apiserver, command: ['--tls-sni-cert-key=/a.crt,/a.key:a.org', '--tls-sni-cert-key=/b.crt,/b.key']}]}"
                .getBytes(StandardCharsets.UTF_8));
    assertThat(ManualFlags.files(pod)).containsExactly("/a.crt", "/a.key", "/b.crt", "/b.key");
  }

  @Test
  void a_backup_needs_the_policy_and_not_the_log() {
    assertThat(ManualFlags.files(POD)).containsExactly("/srv/audit/p.yaml");
  }

  @Test
  void only_fields_of_other_programs_are_reverted() {
    Deployment dns =
        new KubernetesSerialization()
            .unmarshal(
                """
     metadata:
       name: coredns
       managedFields:
         - {manager: kubeadm, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:volumes": {}}}}}}
         - {manager: kubectl-patch, fieldsV1: {"f:spec": {"f:replicas": {}, "f:strategy": {}, "f:template": {"f:spec": {"f:tolerations": {}}}}}}
     """,
                Deployment.class);
    assertThat(ManualFields.in(dns).orElseThrow().observed())
        .isEqualTo("the upgrade reverts strategy, tolerations");
  }
}
