package dev.firedrill.distribution.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.EtcdNode.Restoration;
import dev.firedrill.testing.ScriptedShell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class K3sEtcdNodeTest {

  private static final String CONFIG = "/etc/rancher/k3s/config.yaml";
  private static final String JOINING =
      "server: https://172.30.2.10:6443\ntoken-file: /t\nnode-ip: 172.30.2.11\n";
  private static final String ALONE = "/etc/rancher/k3s/firedrill-k3s-reset.yaml";
  private static final String RESET =
      "systemd-run --wait --pipe --collect --quiet --unit firedrill-k3s-reset"
          + " --property RuntimeMaxSec=300 /usr/local/bin/k3s server --config "
          + ALONE
          + " --cluster-reset --cluster-reset-restore-path /s.db";
  private static final List<String> MEMBERS =
      List.of("cp-1-1a=https://172.30.2.11:2380", "cp-2-2b=https://172.30.2.12:2380");

  private final K3sEtcdNode etcd = new K3sEtcdNode(Flavor.K3S);
  private final ScriptedShell shell =
      new ScriptedShell()
          .having(CONFIG, JOINING.getBytes(StandardCharsets.UTF_8))
          .answering("etcdutl snapshot status", "{\"hash\":1,\"revision\":5}");

  @Test
  void the_first_server_is_reset_with_a_temporary_configuration() {
    etcd.restore(shell, restoration("cp-1-1a", "https://172.30.2.11:2380"));
    assertThat(shell.lines()).contains(RESET);
    assertThat(shell.writtenBefore(RESET, ALONE)).doesNotContain("server:").contains("node-ip");
    assertThat(shell.writtenBefore(RESET, CONFIG)).isEqualTo(JOINING);
    assertThat(config()).isEqualTo(JOINING);
    assertThat(shell.has(ALONE)).isFalse();
  }

  @Test
  void a_new_machine_uses_the_restored_token() {
    ScriptedShell machine =
        new ScriptedShell()
            .having("/var/lib/rancher/k3s/server/token", "K10::server:x".getBytes())
            .answering("etcdutl snapshot status", "{\"hash\":1,\"revision\":5}");
    etcd.restore(machine, restoration("cp-1-1a", "https://172.30.2.11:2380"));
    assertThat(machine.lines())
        .anyMatch(
            line ->
                line.contains(
                    "k3s server --token-file /etc/rancher/k3s/firedrill-join-token"
                        + " --cluster-reset"))
        .noneMatch(line -> line.contains("K10"));
    assertThat(machine.written("/etc/rancher/k3s/firedrill-join-token")).isEqualTo("K10::server:x");
  }

  @Test
  void a_new_machine_without_the_token_is_not_reset() {
    ScriptedShell machine =
        new ScriptedShell().answering("etcdutl snapshot status", "{\"hash\":1,\"revision\":5}");
    assertThatThrownBy(
            () -> etcd.restore(machine, restoration("cp-1-1a", "https://172.30.2.11:2380")))
        .isInstanceOf(UnexpectedContent.class)
        .hasMessageContaining("/var/lib/rancher/k3s/server/token")
        .hasMessageContaining("restore the PKI first");
    assertThat(machine.lines()).noneMatch(line -> line.contains("cluster-reset"));
  }

  @Test
  void a_snapshot_that_fails_the_test_restore_changes_nothing() {
    shell.refusing("etcdutl snapshot restore");
    assertThatThrownBy(
            () -> etcd.restore(shell, restoration("cp-1-1a", "https://172.30.2.11:2380")))
        .isInstanceOf(CommandFailed.class);
    assertThat(shell.lines()).noneMatch(line -> line.contains("cluster-reset"));
  }

  @Test
  void an_unfinished_reset_is_reported_and_stopped_before_the_next_one() {
    shell.answering("systemctl show --property ActiveState --value k3s", "inactive\n");
    shell.answering(
        "systemctl show --property ActiveState --value firedrill-k3s-reset", "active\n");
    assertThat(new K3sControlPlane(Flavor.K3S).left(shell))
        .containsExactly("an unfinished cluster reset");
    etcd.restore(shell, restoration("cp-1-1a", "https://172.30.2.11:2380"));
    assertThat(shell.lines()).containsSubsequence("systemctl stop firedrill-k3s-reset", RESET);
  }

  @Test
  void a_server_that_is_about_to_restart_counts_as_running() {
    shell.answering("systemctl show --property ActiveState --value firedrill", "inactive\n");
    shell.answering("systemctl show --property ActiveState --value k3s", "activating\n");
    shell.answering("systemctl show --property MainPID --value k3s", "0\n");
    assertThat(new K3sControlPlane(Flavor.K3S).hasEtcdLeft(shell)).isTrue();
    assertThat(new K3sControlPlane(Flavor.K3S).running(shell)).isEmpty();
  }

  @Test
  void a_failed_reset_does_not_change_the_configuration() {
    shell.refusing(RESET);
    assertThatThrownBy(
            () -> etcd.restore(shell, restoration("cp-1-1a", "https://172.30.2.11:2380")))
        .isInstanceOf(CommandFailed.class);
    assertThat(config()).isEqualTo(JOINING);
  }

  @Test
  void the_other_servers_lose_their_data_without_a_reset() {
    shell.having("/var/lib/rancher/k3s/server/db/etcd", new byte[0]);
    etcd.restore(shell, restoration("cp-2-2b", "https://172.30.2.12:2380"));
    assertThat(shell.lines())
        .contains(
            "mv -f /var/lib/rancher/k3s/server/db/etcd /var/lib/rancher/k3s/server/db/etcd-old")
        .noneMatch(line -> line.contains("cluster-reset"));
  }

  @Test
  void a_server_without_an_address_to_join_is_refused() {
    etcd.joinExisting(shell, MEMBERS);
    shell.having(CONFIG, "cluster-init: true\n".getBytes(StandardCharsets.UTF_8));
    assertThatThrownBy(() -> etcd.joinExisting(shell, MEMBERS))
        .isInstanceOf(UnexpectedContent.class)
        .hasMessageContaining("would create a new cluster");
  }

  @Test
  void an_existing_member_name_is_used() {
    assertThat(etcd.memberName(shell)).isEqualTo("cp-1");
    shell.having("/var/lib/rancher/k3s/server/db/etcd/name", "cp-1-1a".getBytes());
    assertThat(etcd.memberName(shell)).isEqualTo("cp-1-1a");
  }

  private String config() {
    return new String(shell.read(CONFIG), StandardCharsets.UTF_8);
  }

  private static Restoration restoration(String name, String peerUrl) {
    return new Restoration("/s.db", name, peerUrl, MEMBERS, "token", "old");
  }
}
