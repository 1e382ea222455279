package dev.firedrill.distribution.k3s;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.testing.ScriptedShell;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class K3sOptionsTest {

  private static final String UNIT = "/etc/systemd/system/k3s.service";

  /** In the form that the installer of k3s writes. */
  private final ScriptedShell shell =
      new ScriptedShell()
          .answering("systemctl show --property FragmentPath", UNIT + "\n\n")
          .having(
              UNIT,
              """
      [Service]
      EnvironmentFile=-/etc/default/%N
      EnvironmentFile=-/etc/systemd/system/k3s.service.env
      ExecStartPre=-/sbin/modprobe overlay
      ExecStart=/opt/bin/k3s \\
          server \\
          '--cluster-init' \\
          '-d' \\
          '/data/k3s/' \\
      #   '--data-dir=/old' \\
          '--kubelet-arg' \\
          '--max-pods=200' \\
          '--kubelet-arg=v=2' \\

      """
                  .getBytes(UTF_8));

  private void file(String path, String text) {
    shell.having(path, text.getBytes(UTF_8));
  }

  @Test
  void the_command_line_overrides_the_configuration() {
    file(Flavor.K3S.config(), "data-dir: /other\n");
    new K3sCertificates(Flavor.K3S).renewAll(shell);
    assertThat(shell.lines()).contains("/opt/bin/k3s certificate rotate --data-dir /data/k3s");
    assertThat(new K3sBackup(Flavor.K3S).identity(shell))
        .allMatch(path -> path.startsWith("/data/k3s/server/"));
    assertThat(Flavor.K3S.options(shell).settings())
        .containsExactly(
            new ComponentSettings(
                "kubelet", "the service k3s on node cp-1", Map.of("max-pods", "200", "v", "2")));
  }

  @Test
  void later_files_replace_or_add_values() {
    file(
        UNIT,
        "ExecStart=/bin/k3s agent\nExecStart=\nEnvironment=\"MORE=-c /c.yaml\"\nExecStart=/opt/k3s server $MORE");
    file("/c.yaml", "data-dir: /a\ntls-san: [a]\nserver: https://a\n");
    file("/c.yaml.d/1.yaml", "data-dir: /b\ntls-san+: b\n");
    shell.answering("ls /c.yaml.d", "1.yaml\n");
    assertThat(Flavor.K3S.files(shell)).isEqualTo(new K3sFiles(Flavor.K3S, "/opt/k3s", "/b"));
    assertThat(Flavor.K3S.options(shell).alone())
        .isEqualTo("data-dir: \"/b\"\ntls-san: [\"a\",\"b\"]\n");
  }

  @Test
  void the_backup_needs_no_configuration_file_and_contains_the_encryption_key() {
    String key = "/data/k3s/server/cred/encryption-config.json";
    file(key, "{}");
    file(UNIT + ".env", "K3S_TOKEN='secret'\n");
    Map<String, byte[]> files =
        new K3sBackup(Flavor.K3S).configuration(shell, NodeRole.CONTROL_PLANE);
    assertThat(files).containsOnlyKeys(UNIT, UNIT + ".env", key);
    assertThat(new K3sBackup(Flavor.K3S).missingFrom(files, NodeRole.CONTROL_PLANE)).isEmpty();
  }

  @Test
  void an_external_database_is_refused_without_its_password() {
    file("/data/k3s/server/db/state.db", "");
    assertThat(new K3sDistribution().datastoreOn(shell)).isEqualTo(Datastore.SQLITE);
    file("/etc/default/k3s", "K3S_DATASTORE_ENDPOINT='postgres://k3s:secret@db/k3s'\n");
    assertThatThrownBy(() -> new K3sDistribution().datastoreOn(shell))
        .hasMessageContaining("an external database")
        .hasMessageNotContaining("secret");
  }

  @Test
  void a_missing_data_folder_is_not_an_empty_list_of_certificates() {
    assertThatThrownBy(() -> new K3sCertificates(Flavor.K3S).inUse(shell, NodeRole.WORKER))
        .hasMessageContaining("/data/k3s/agent");
  }

  @Test
  void another_port_is_refused() {
    K3sDistribution k3s = new K3sDistribution();
    k3s.requireSupported(shell);
    file(Flavor.K3S.config(), "https-listen-port: 7443\n");
    assertThatThrownBy(() -> k3s.requireSupported(shell))
        .hasMessageContaining("https-listen-port 7443, which Firedrill does not support");
  }

  @Test
  void a_server_without_etcd_is_refused() {
    file(Flavor.K3S.config(), "disable-etcd: true\n");
    assertThatThrownBy(() -> new K3sDistribution().requireSupported(shell))
        .hasMessageContaining("disable-etcd, which Firedrill does not support");
  }

  @Test
  void a_backup_has_the_files_that_options_name() {
    file(
        Flavor.K3S.config(),
        "kube-apiserver-arg: [audit-policy-file=/srv/audit.yaml, audit-log-path=/srv/audit.log]\n");
    file("/etc/rancher/k3s/registries.yaml", "configs: {a: {tls: {ca_file: /srv/ca.pem}}}");
    List.of(
            "/srv/audit.yaml",
            "/srv/audit.log",
            "/srv/ca.pem",
            "/data/k3s/server/manifests/own.yaml",
            "/data/k3s/agent/pod-manifests/kube-vip.yaml")
        .forEach(path -> file(path, "{}"));
    Map.of(
            "/data/k3s/server/manifests",
            "/own.yaml",
            "/data/k3s/agent/pod-manifests",
            "/kube-vip.yaml")
        .forEach((folder, name) -> shell.answering("find -L " + folder, folder + name));
    assertThat(new K3sBackup(Flavor.K3S).configuration(shell, NodeRole.CONTROL_PLANE))
        .containsKeys(UNIT, "/srv/audit.yaml", "/srv/ca.pem", "/data/k3s/server/manifests/own.yaml")
        .containsKey("/data/k3s/agent/pod-manifests/kube-vip.yaml")
        .doesNotContainKey("/srv/audit.log");
  }

  @Test
  void the_service_of_an_agent_can_have_another_name() {
    K3sUpgrade upgrade = new K3sUpgrade(Flavor.K3S);
    shell.refusing("systemctl is-enabled");
    assertThat(upgrade.missingService(shell)).isPresent();

    shell.answering("ls /etc/systemd/system", "k3s-node.service\nk3s-node.service.env\n");
    file(UNIT, "ExecStart=/usr/local/bin/k3s agent --server https://10.0.0.1:6443");
    assertThat(upgrade.missingService(shell)).isEmpty();
    upgrade.applyToNode(shell, null);
    assertThat(shell.lines()).noneMatch(line -> line.startsWith("systemctl restart"));
    upgrade.restartAgent(shell);
    assertThat(shell.lines()).contains("systemctl restart k3s-node");
  }

  @Test
  void files_that_the_next_start_needs_are_missed() {
    file(UNIT + ".env", "K3S_TOKEN_FILE=/run/token\n");
    file(
        Flavor.K3S.config(),
        "kube-apiserver-arg: [audit-policy-file=/a.yaml, audit-log-path=/a.log]");
    K3sUpgrade upgrade = new K3sUpgrade(Flavor.K3S);
    assertThat(upgrade.missingFiles(shell, NodeRole.CONTROL_PLANE))
        .containsExactly("/a.yaml", "/run/token");
    assertThat(upgrade.missingFiles(shell, NodeRole.WORKER)).containsExactly("/run/token");
    file("/run/token", "secret");
    assertThat(upgrade.missingFiles(shell, NodeRole.WORKER)).isEmpty();
  }

  @Test
  void files_that_other_files_name_are_missed() {
    file(Flavor.K3S.config(), "kube-apiserver-arg: [admission-control-config-file=/k/psa.yaml]");
    file(
        "/k/psa.yaml",
        """
        kind: AdmissionConfiguration
        # plugins: [{name: Old, path: old.yaml}]
        plugins: [{name: EventRateLimit, path: rate.yaml}, {name: Hook, path: hook.yaml}, {path: null}]
        """);
    file("/k/hook.yaml", "{kubeConfigFile: /k/hook.conf, path: /healthz}");
    file("/etc/rancher/k3s/registries.yaml", "configs: {a: {tls: {key_file: /k/pull.key}}}");
    assertThat(new K3sUpgrade(Flavor.K3S).missingFiles(shell, NodeRole.CONTROL_PLANE))
        .containsExactlyInAnyOrder("/k/rate.yaml", "/k/hook.conf", "/k/pull.key");
  }

  private List<String> nextStart(NodeRole role) {
    return new K3sUpgrade(Flavor.K3S)
        .restartConflicts(shell, role).stream().map(UpgradeConflict::observed).toList();
  }

  @Test
  void an_agent_needs_its_name_and_its_password_for_the_next_start() {
    shell.answering("uname -n", "Renamed\n");
    assertThat(nextStart(NodeRole.WORKER)).containsExactly("the host name renamed", "no such file");
    file(Flavor.K3S.config(), "node-name: cp-1");
    file(K3sFiles.NODE_PASSWORD, "secret");
    assertThat(nextStart(NodeRole.WORKER)).isEmpty();
  }

  @Test
  void a_server_needs_its_present_token_for_the_next_start() {
    file("/data/k3s/server/token", "K10ab12::server:new\n");
    file(UNIT + ".env", "K3S_TOKEN='old'\nK3S_AGENT_TOKEN_FILE=/srv/agents\n");
    assertThat(nextStart(NodeRole.CONTROL_PLANE)).contains("another token");
    assertThat(new K3sUpgrade(Flavor.K3S).missingFiles(shell, NodeRole.CONTROL_PLANE))
        .containsExactly("/srv/agents");
    file(Flavor.K3S.config(), "token: new");
    assertThat(nextStart(NodeRole.CONTROL_PLANE))
        .singleElement()
        .asString()
        .contains("bootstrap data", "cannot be read");
  }

  @Test
  void a_relative_path_starts_at_the_folder_of_the_server() {
    file(
        Flavor.K3S.config(),
        "kube-apiserver-arg: [audit-policy-file=audit.yaml, 'tls-sni-cert-key=a.crt,/a.key:a.org,b.org', runtime-config=api/all=true]");
    file("/data/k3s/server/audit.yaml", "kind: Policy");
    assertThat(new K3sUpgrade(Flavor.K3S).missingFiles(shell, NodeRole.CONTROL_PLANE))
        .containsExactly("/a.key", "/data/k3s/server/a.crt");
    assertThat(new K3sBackup(Flavor.K3S).configuration(shell, NodeRole.CONTROL_PLANE))
        .containsKey("/data/k3s/server/audit.yaml");
  }

  @Test
  void a_backup_has_the_drop_ins_of_the_kubelet_and_needs_the_encryption_configuration() {
    file(UNIT, "ExecStart=/opt/bin/k3s server --kubelet-arg=config-dir=/k/kubelet.d");
    file(Flavor.K3S.config(), "kube-apiserver-arg: [encryption-provider-config=/k/keys.yaml]");
    file("/k/kubelet.d/pods.conf", "maxPods: 200");
    shell.answering("find -L /k/kubelet.d", "/k/kubelet.d/pods.conf\n");
    K3sBackup backup = new K3sBackup(Flavor.K3S);
    assertThatThrownBy(() -> backup.configuration(shell, NodeRole.CONTROL_PLANE))
        .hasMessageContaining("/k/keys.yaml");
    file("/k/keys.yaml", "kind: EncryptionConfiguration");
    assertThat(backup.configuration(shell, NodeRole.CONTROL_PLANE))
        .containsKeys("/k/keys.yaml", "/k/kubelet.d/pods.conf");
  }

  @Test
  void flags_from_the_files_and_from_environment_files_with_a_wildcard_add_up() {
    file(UNIT, "EnvironmentFile=-/env.d/*.env\nExecStart=/opt/bin/k3s server $EXTRA");
    shell.answering("ls /env.d", "10.env\n10.env.old\n");
    file("/env.d/10.env", "EXTRA=--kube-apiserver-arg=oidc-ca-file=/oidc.crt");
    file("/env.d/10.env.old", "EXTRA=--kube-apiserver-arg=oidc-ca-file=/old.crt");
    file(Flavor.K3S.config(), "kube-apiserver-arg: [encryption-provider-config=/keys.yaml]");
    assertThat(new K3sUpgrade(Flavor.K3S).missingFiles(shell, NodeRole.CONTROL_PLANE))
        .containsExactly("/keys.yaml", "/oidc.crt");
  }

  private static NodeShell server(String content, String... names) {
    ScriptedShell server = new ScriptedShell();
    List<String> files =
        Stream.of(names).map(name -> "/var/lib/rancher/k3s/server/manifests/" + name).toList();
    files.forEach(file -> server.having(file, content.getBytes(UTF_8)));
    return server.answering("find", String.join("\n", files));
  }

  @Test
  void own_manifests_that_differ_between_servers_are_found() {
    K3sUpgrade upgrade = new K3sUpgrade(Flavor.K3S);
    NodeShell first = server("new", "coredns.yaml", "app.yaml", "only.yaml", "traefik.yaml.skip");
    assertThat(
            upgrade.differentManifests(List.of(first, server("old", "coredns.yaml", "app.yaml"))))
        .extracting(UpgradeConflict::object)
        .containsExactly("server/manifests/app.yaml", "server/manifests/traefik.yaml.skip");
    assertThat(upgrade.differentManifests(List.of(first, first))).isEmpty();
  }

  @Test
  void registries_that_are_no_yaml_are_refused() {
    file("/etc/rancher/k3s/registries.yaml", "mirrors:\n\tdocker.io: {}\n");
    assertThatThrownBy(() -> new K3sUpgrade(Flavor.K3S).settings(shell, NodeRole.WORKER))
        .hasMessageContaining("registries.yaml");
  }

  @Test
  void a_certificate_that_a_flag_names_is_read() {
    file(Flavor.K3S.config(), "kube-apiserver-arg: [oidc-ca-file=/srv/oidc.crt]");
    file("/data/k3s/agent", "");
    file("/srv/oidc.crt", "-----BEGIN CERTIFICATE-----");
    assertThatThrownBy(() -> new K3sCertificates(Flavor.K3S).inUse(shell, NodeRole.CONTROL_PLANE))
        .hasMessageContaining("/srv/oidc.crt");
  }

  @Test
  void the_backup_has_the_manifests_in_subfolders() {
    String manifests = "/data/k3s/server/manifests";
    file(manifests + "/team/team", "{}");
    shell.answering("find -L " + manifests, manifests + "/team/team\n");
    assertThat(new K3sBackup(Flavor.K3S).configuration(shell, NodeRole.CONTROL_PLANE))
        .containsKey(manifests + "/team/team");
  }

  @Test
  void the_configuration_file_of_the_kubelet_is_read() {
    file(UNIT, "ExecStart=/bin/k3s server --kubelet-arg=config=/etc/kubelet.yaml");
    file("/etc/kubelet.yaml", "featureGates: {KubeletPodResources: true}");
    assertThat(new K3sUpgrade(Flavor.K3S).settings(shell, NodeRole.CONTROL_PLANE))
        .anyMatch(each -> each.featureGates().containsKey("KubeletPodResources"));
  }
}
