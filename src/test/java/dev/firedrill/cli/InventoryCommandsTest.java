package dev.firedrill.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.backup.BackupPart;
import dev.firedrill.backup.BackupSet;
import dev.firedrill.backup.SetEntry;
import dev.firedrill.run.BackupLocation;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.StopSignal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the errors of the commands for real clusters that need no connection. */
class InventoryCommandsTest {

  @TempDir Path folder;
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @BeforeEach
  void files() throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("key"), "a key"),
        PosixFilePermissions.fromString("rw-------"));
    Files.writeString(folder.resolve("known_hosts"), "");
  }

  private int firedrill(String... args) {
    ProjectFiles home = new ProjectFiles(Path.of("").toAbsolutePath());
    return Firedrill.commandLine(home, new Backends(List.of()), new StopSignal())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute(args);
  }

  private String inventory(String distribution, int port) throws IOException {
    return Files.writeString(
            folder.resolve("prod.yaml"),
            """
            name: prod
            distribution: %s
            ssh: {key: key, known-hosts: known_hosts, port: %d}
            nodes:
              - {name: cp-1, role: control-plane, address: 127.0.0.1}
            """
                .formatted(distribution, port))
        .toString();
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return socket.getLocalPort();
    }
  }

  @Test
  void unsupported_distribution_is_refused() throws IOException {
    assertThat(firedrill("certificates", "--inventory", inventory("rke2", 22))).isEqualTo(64);
    assertThat(err.toString()).contains("\"rke2\" is not a distribution; expected kubeadm or k3s");
  }

  @Test
  void unreachable_cluster_is_inconclusive() throws IOException {
    String prod = inventory("kubeadm", freePort());
    String store = folder.resolve("store").toString();
    assertThat(firedrill("preflight", "--inventory", prod, "--to", "v1.30.4")).isEqualTo(2);
    assertThat(firedrill("backup", "--inventory", prod, "--backup-store", store)).isEqualTo(2);
    assertThat(firedrill("verify-backup", "--inventory", prod, "--backup-store", store))
        .isEqualTo(2);
    assertThat(firedrill("certificates", "--inventory", prod)).isEqualTo(2);
    assertThat(firedrill("upgrade", "--inventory", prod, "--to", "v1.30.4", "--yes")).isEqualTo(2);
    assertThat(err.toString().lines())
        .hasSize(5)
        .allMatch(line -> line.contains("cluster prod: no control plane gives the address"))
        .allMatch(line -> line.contains("node cp-1 cannot be reached"));
    assertThat(folder.resolve("store")).doesNotExist();
  }

  @Test
  void wrong_options_are_reported_before_the_connection() throws IOException {
    String prod = inventory("kubeadm", 1);
    assertThat(firedrill("backup", "--inventory", prod)).isEqualTo(64);
    assertThat(err.toString()).contains("--backup-store: expected the location of the backups");
    assertThat(firedrill("upgrade", "--inventory", prod, "--yes")).isEqualTo(64);
    assertThat(err.toString()).contains("--to: expected the target version");
    assertThat(firedrill("preflight", "--inventory", prod, "--to", "soon")).isEqualTo(64);
    assertThat(err.toString()).contains("--to: ");
    assertThat(
            firedrill(
                "verify-backup", "--inventory", prod, "--backup-store", "s", "--max-age", "soon"))
        .isEqualTo(64);
    assertThat(err.toString()).contains("--max-age: \"soon\" is not a length of time");
  }

  @Test
  void certificates_needs_either_an_inventory_or_a_run() throws IOException {
    assertThat(firedrill("certificates")).isEqualTo(64);
    assertThat(firedrill("certificates", "run", "--inventory", inventory("kubeadm", 1)))
        .isEqualTo(64);
    assertThat(err.toString()).contains("expected either --inventory FILE or the folder of a held");
  }

  @Test
  void the_files_of_an_encrypted_set_are_extracted_except_damaged_ones() throws IOException {
    Path key = Files.writeString(folder.resolve("key"), "A".repeat(43) + "=");
    String place = folder.resolve("set").toString();
    BackupSet set = new BackupLocation(key, place, Map.of()).in("");
    List<SetEntry> entries =
        Stream.of("pki/good", "pki/damaged")
            .map(
                name ->
                    set.store(
                        name,
                        BackupPart.PKI,
                        "cp-1",
                        "",
                        Instant.EPOCH,
                        "secret".getBytes(StandardCharsets.UTF_8)))
            .toList();
    set.commit(BackupPart.PKI, entries);
    Path files = folder.resolve("files");
    assertThat(firedrill("extract-backup", place, files.toString())).isEqualTo(2);
    assertThat(err.toString()).contains("no key");
    assertThat(firedrill("extract-backup", place, files.toString(), "--backup-key=" + key))
        .isZero();
    assertThat(files.resolve("pki/damaged")).hasContent("secret");
    assertThat(firedrill("extract-backup", place, files.toString(), "--backup-key=" + key))
        .isEqualTo(64);
    set.tamperStored(entries.get(1), new byte[] {1});
    Path rest = folder.resolve("rest");
    assertThat(firedrill("extract-backup", place, rest.toString(), "--backup-key=" + key))
        .isEqualTo(1);
    assertThat(rest.resolve("pki/good")).hasContent("secret");
    assertThat(rest.resolve("pki/damaged")).doesNotExist();
  }
}
