package dev.firedrill.distribution.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.distribution.UpgradeConflict;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManualFieldsTest {

  private static final StaticPod POD =
      StaticPod.parse(
          "kube-apiserver.yaml",
          """
    spec:
      hostAliases: [{ip: 10.0.0.1, hostnames: [sso]}]
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: audit, hostPath: {path: /srv/audit}}]
      containers:
        - name: kube-apiserver
          command: [kube-apiserver, --audit-policy-file=/audit/p.yaml, --audit-log-path=/audit/log, --client-ca-file=/pki/ca.crt]
          env: [{name: GOGC, value: "50"}]
          resources: {requests: {cpu: 300m}}
          livenessProbe: {httpGet: {port: 6443}}
          readinessProbe: {httpGet: {port: 6443, path: "/readyz?exclude=etcd"}}
          startupProbe: {httpGet: {port: 6443, path: /livez}}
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
    assertThat(with(FLAG + ", extraVolumes: [{mountPath: /audit, hostPath: /srv/audit/}]"))
        .isEmpty();
  }

  @Test
  void a_volume_that_would_show_another_folder_stops_the_upgrade() {
    assertThat(
            with(FLAG + ", extraVolumes: [{mountPath: /audit, hostPath: /srv}]").get(0).observed())
        .isEqualTo(
            "the upgrade changes the volume at /audit from /srv/audit to /srv, but keeps --audit-policy-file");
  }

  @Test
  void files_are_found_below_the_sub_path_of_a_mount() {
    byte[] manifest =
        """
        spec:
          volumes: [{name: s, hostPath: {path: /opt}}]
          containers:
            - name: kube-scheduler
              command: [--tls-cert-file=/sched/tls.crt, --config=/config.yaml]
              volumeMounts:
                - {name: s, mountPath: /sched, subPath: sched}
                - {name: s, mountPath: /config.yaml, subPath: k8s/config.yaml}
        """
            .getBytes(StandardCharsets.UTF_8);
    StaticPod pod = StaticPod.parse("kube-scheduler.yaml", manifest);
    assertThat(named(pod)).containsExactly("/opt/k8s/config.yaml", "/opt/sched/tls.crt");
    assertThat(StaticPod.operatorsVolumes(pod.file(), manifest))
        .containsExactly("/opt/sched", "/opt/k8s/config.yaml");
    assertThat(ManualFields.volumes(pod).get(0).path("hostPath").asText()).isEqualTo("/opt/sched");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      value = {
        "kube-scheduler --bind-address=10.0.0.12 true",
        "kube-scheduler --bind-address=fd00::12 true",
        "kube-scheduler --bind-address=0.0.0.0 false",
        "kube-scheduler --bind-address=:: false",
        "etcd --listen-metrics-urls=http://127.0.0.1:2381,http://10.0.0.12:2381 true",
        "etcd --listen-metrics-urls=http://[::1]:2381 false",
        "etcd --listen-metrics-urls=http://10.0.0.12:9000 false"
      })
  void the_patch_keeps_an_address_of_the_node_with_its_probes(
      String program, String flag, boolean kept) {
    String manifest =
        "spec: {containers: [{command: ['%s'], livenessProbe: {httpGet: {host: probed}}}]}";
    StaticPod pod =
        StaticPod.parse("pod.yaml", manifest.formatted(flag).getBytes(StandardCharsets.UTF_8));
    String patches =
        new ManifestPatch(pod, program, StoredConfiguration.parse("{}")).files().toString();
    assertThat(List.of(patches.contains(flag), patches.contains("probed"))).containsOnly(kept);
  }

  @Test
  void a_backup_needs_all_sni_certificates() {
    StaticPod pod =
        StaticPod.parse(
            "api.yaml",
            "spec: {containers: [{name: kube-apiserver, command: ['--tls-sni-cert-key=/a.crt,/a.key:a.org', '--tls-sni-cert-key=/b.crt,/b.key']}]}"
                .getBytes(StandardCharsets.UTF_8));
    assertThat(named(pod)).containsExactly("/a.crt", "/a.key", "/b.crt", "/b.key");
  }

  @Test
  void a_backup_needs_the_policy_and_not_the_log() {
    assertThat(named(POD)).containsExactly("/srv/audit/p.yaml");
  }

  @Test
  void a_backup_needs_an_old_key_and_the_files_that_a_configuration_names() {
    StaticPod pod =
        StaticPod.parse(
            "api.yaml",
            """
            spec:
              volumes: [{name: conf, hostPath: {path: /opt/k8s}}]
              containers:
                - name: kube-apiserver
                  volumeMounts: [{name: conf, mountPath: /conf}]
                  command: [--client-ca-file=/pki/ca.crt, --service-account-key-file=/conf/old-sa.pub,
                    --service-account-key-file=/pki/sa.pub, --admission-control-config-file=/conf/admission.yaml]
            """
                .getBytes(StandardCharsets.UTF_8));
    Map<String, String> node =
        Map.of(
            "/pki/ca.crt", "",
            "/opt/k8s/old-sa.pub", "",
            "/opt/k8s/admission.yaml", "plugins: [{path: adm/rate.yaml}, {path: /healthz}]",
            "/opt/k8s/adm/rate.yaml", "kubeConfigFile: \"/conf/hook.conf\"",
            "/opt/k8s/hook.conf", "path: admission.yaml");
    assertThat(
            NamedFiles.read(
                pod,
                path ->
                    Optional.ofNullable(node.get(path))
                        .map(text -> text.getBytes(StandardCharsets.UTF_8))))
        .containsOnlyKeys(
            "/opt/k8s/old-sa.pub",
            "/opt/k8s/admission.yaml",
            "/opt/k8s/adm/rate.yaml",
            "/opt/k8s/hook.conf");
  }

  @Test
  void only_fields_of_other_programs_are_reverted() {
    Deployment dns =
        new KubernetesSerialization()
            .unmarshal(
                """
     metadata:
       name: other
       managedFields:
         - {manager: kubeadm, fieldsV1: {"f:spec": {"f:template": {"f:spec": {"f:volumes": {}}}}}}
         - {manager: kubectl-patch, fieldsV1: {"f:spec": {"f:replicas": {}, "f:strategy": {}, "f:template": {"f:spec": {"f:tolerations": {}}}}}}
     """,
                Deployment.class);
    assertThat(ManualFields.in(dns).orElseThrow().observed())
        .isEqualTo("the upgrade reverts strategy, tolerations");
  }

  @Test
  void the_patch_has_only_what_the_configuration_does_not_keep() {
    ManifestPatch patch = new ManifestPatch(POD, "kube-apiserver", StoredConfiguration.parse("{}"));
    assertThat(patch).hasToString("env, hostAliases, readinessProbe, resources of kube-apiserver");
    assertThat(patch.files().toString())
        .contains("GOGC", "300m", "sso", "exclude=etcd")
        .doesNotContain("audit", "/livez", "6443");
    assertThat(
            new ManifestPatch(
                POD,
                "kube-apiserver",
                StoredConfiguration.parse("apiServer: {extraEnvs: [{name: GOGC}]}")))
        .hasToString("hostAliases, readinessProbe, resources of kube-apiserver");
  }

  @Test
  void the_patch_of_etcd_has_the_volumes_of_the_operator_and_removes_missing_fields() {
    String manifest =
        """
        spec:
          containers:
            - name: etcd
              volumeMounts: [{name: etcd-data, mountPath: /var/lib/etcd}, {name: wal, mountPath: /wal}]
          volumes: [{name: etcd-data, hostPath: {path: /var/lib/etcd}}, {name: wal, hostPath: {path: /ssd/wal}}]
        """;
    StaticPod etcd = StaticPod.parse("etcd.yaml", manifest.getBytes(StandardCharsets.UTF_8));
    assertThat(new ManifestPatch(etcd, "etcd", StoredConfiguration.parse("{}")).files().toString())
        .contains("\"/wal\"", "/ssd/wal")
        .contains("\"livenessProbe\":null", "\"cpu\":null", "\"seccompProfile\":null")
        .doesNotContain("etcd-data");
  }

  @Test
  void an_add_on_gets_its_settings_back_and_keeps_the_new_image() {
    ObjectNode old =
        object(
            """
      metadata:
        managedFields:
          - {manager: kubeadm, fieldsV1: {"f:spec": {"f:dnsPolicy": {}}}}
          - manager: kubectl-edit
            fieldsV1: {"f:spec": {"f:containers": {'k:{"name":"dns"}': {"f:image": {}, "f:args": {}}, 'k:{"name":"log"}': {".": {}}}}}
      spec: {dnsPolicy: old, containers: [{name: dns, image: old, args: [mine]}, {name: log, image: log}]}
      """);
    assertThat(
            AddOnSettings.merged(
                old,
                object(
                    "spec: {dnsPolicy: new, containers: [{name: dns, image: new, args: [usual]}]}")))
        .isEqualTo(
            object(
                "spec: {dnsPolicy: new, containers: [{name: dns, image: new, args: [mine]}, {name: log, image: log}]}"));
  }

  @Test
  void a_port_with_another_number_replaces_that_of_kubeadm() {
    String ports = "ports: [{name: dns, containerPort: %d}]\n";
    String written =
        "metadata: {managedFields: [{manager: kubectl, fieldsV1: {\"f:ports\": {'k:{\"containerPort\":1053}': {}}}}]}";
    assertThat(
            AddOnSettings.merged(
                object(ports.formatted(1053) + written), object(ports.formatted(53))))
        .isEqualTo(object(ports.formatted(1053)));
  }

  private static ObjectNode object(String yaml) {
    return new KubernetesSerialization().unmarshal(yaml, ObjectNode.class);
  }

  private static Set<String> named(StaticPod pod) {
    return NamedFiles.read(pod, path -> Optional.of(new byte[0])).keySet();
  }
}
