package dev.firedrill.distribution.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.testing.ScriptedShell;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class K3sBackupTest {

  private static final String SAVED = "snapshot-cp-1-1795689401";

  private final ScriptedShell shell = new ScriptedShell().answering("ls ", SAVED + "\n");

  @Test
  void the_snapshot_is_the_only_file_in_its_folder_and_is_read() {
    shell.answering(
        "etcdutl snapshot status",
        "{\"hash\":255,\"revision\":575,\"totalKey\":584,\"totalSize\":970784}");
    Snapshot snapshot = new K3sBackup(Flavor.K3S).saveSnapshot(shell);
    String file = "/var/lib/rancher/k3s/server/db/firedrill/" + SAVED;
    assertThat(snapshot).isEqualTo(new Snapshot(file, "ff", 575, 584, 970784));
    assertThat(shell.lines())
        .contains(
            "rm -rf /var/lib/rancher/k3s/server/db/firedrill",
            "/usr/local/bin/k3s etcd-snapshot save --name snapshot --etcd-snapshot-dir"
                + " /var/lib/rancher/k3s/server/db/firedrill --etcd-snapshot-compress=false"
                + " --etcd-s3=false");
  }

  @ParameterizedTest
  @CsvSource({
    "'server: https://lb:6443', --server, --server=https://127.0.0.1:6443",
    "'server: https://lb:6443', --etcd-server, --etcd-s3=false",
    "'bind-address: 10.0.0.11', --server, --server=https://10.0.0.11:6443",
    "'bind-address: fd00::11', --etcd-server, --etcd-server=https://[fd00::11]:6443",
    "'bind-address: 0.0.0.0', --server, --etcd-s3=false",
    "'bind-address: 10.0.0.11', --name, --etcd-s3=false"
  })
  void the_snapshot_is_requested_from_the_same_server(String option, String known, String last) {
    shell
        .having(Flavor.K3S.config(), option.getBytes(StandardCharsets.UTF_8))
        .answering("/usr/local/bin/k3s etcd-snapshot save --help", known + " value")
        .answering(
            "etcdutl snapshot status",
            "{\"hash\":1,\"revision\":1,\"totalKey\":1,\"totalSize\":1}");
    new K3sBackup(Flavor.K3S).saveSnapshot(shell);
    assertThat(shell.lines())
        .filteredOn(line -> line.contains("save --name"))
        .singleElement()
        .asString()
        .endsWith(" " + last);
  }

  @Test
  void an_unreadable_snapshot_is_refused() {
    shell.answering("etcdutl snapshot status", "Error: invalid database");
    assertThatThrownBy(() -> new K3sBackup(Flavor.K3S).saveSnapshot(shell))
        .isInstanceOf(UnexpectedContent.class);
  }

  @Test
  void temporary_errors_of_k3s_permit_a_retry_and_others_do_not() {
    shell.refusing("/usr/local/bin/k3s etcd-snapshot save");
    assertThatThrownBy(() -> new K3sBackup(Flavor.K3S).saveSnapshot(shell))
        .isInstanceOf(CommandFailed.class);
    shell.refusingWith("level=fatal msg=\"Internal error occurred: etcd-snapshot error ID 12949\"");
    assertThatThrownBy(() -> new K3sBackup(Flavor.K3S).saveSnapshot(shell))
        .isInstanceOf(EtcdUnavailable.class)
        .hasMessageContaining("12949");
  }

  @Test
  void the_backup_contains_the_server_token() {
    assertThat(new K3sBackup(Flavor.K3S).identity(shell))
        .contains(
            "/var/lib/rancher/k3s/server/token", "/var/lib/rancher/k3s/server/tls/service.key")
        .doesNotHaveDuplicates();
  }
}
