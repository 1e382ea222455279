package dev.firedrill.backend.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Component;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Version;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.Installation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SshReleasesTest {

  private static final Version TO = Version.parse("v1.30.4");

  @TempDir Path folder;
  private Path release;
  private Path installed;
  private Path calls;
  private TestSshServer server;
  private SshConnection connection;
  private SshReleases releases;

  @BeforeEach
  void serve() throws Exception {
    server = TestSshServer.start(folder.resolve("server"));
    server.program("dpkg-query", "exit 1");
    Files.writeString(server.program("kubeadm", "true"), "a program");
    Files.writeString(server.program("kubectl", "true"), "a program");
    connection = server.connection();
    release = Files.createDirectories(folder.resolve("releases/v1.30.4"));
    installed = Files.createDirectories(folder.resolve("bin"));
    calls = folder.resolve("calls");
    Path unit =
        Files.writeString(folder.resolve("unit"), "ExecStart=" + installed.resolve("kubelet"));
    server.program("systemctl", "echo " + unit);
    releases = releases(new KubeadmDistribution().installation());
  }

  private SshReleases releases(Installation installation) {
    return new SshReleases(
        folder.resolve("releases"),
        List.of(new Machine(TestSshServer.NODE, NodeRole.CONTROL_PLANE, "127.0.0.1")),
        node -> TestSshServer.shell(connection),
        installation);
  }

  @AfterEach
  void stop() throws IOException {
    connection.close();
    server.close();
  }

  private void complete() throws IOException {
    for (String program : new String[] {"kubeadm", "kubelet", "kubectl"}) {
      Files.writeString(release.resolve(program), program + " of v1.30.4");
    }
    archive("kubernetes.tar", "registry.k8s.io/kube-apiserver:v1.30.4");
  }

  private Path archive(String name, String image) throws IOException {
    Path file = Files.createDirectories(release.resolve("images")).resolve(name);
    try (OutputStream out = Files.newOutputStream(file);
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
      add(tar, "blobs/sha256/abc", "a layer");
      add(tar, "./manifest.json", "[{\"RepoTags\":[\"%s\"]}]".formatted(image));
    }
    return file;
  }

  private static void add(TarArchiveOutputStream tar, String name, String text) throws IOException {
    byte[] content = text.getBytes(StandardCharsets.UTF_8);
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    tar.putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
  }

  /** Installs a {@code ctr} that lists these images and records its input. */
  private void ctr(String images, String imported) throws IOException {
    server.program(
        "ctr",
        "case \"$*\" in *list*) printf '%s\\n' '"
            + images
            + "';; *import*) cat >\""
            + folder.resolve("imported")
            + "\"; echo \"$*\" >>\""
            + calls
            + "\"; "
            + imported
            + ";; esac");
  }

  @Test
  void a_release_is_available_if_it_is_complete() throws IOException {
    assertThat(releases.has(TO)).isFalse();
    assertThat(releases.missing(TO)).hasSize(4).anyMatch(each -> each.contains("images/*.tar"));
    complete();
    assertThat(releases.missing(TO)).isEmpty();
    assertThat(releases.has(TO)).isTrue();
    assertThat(releases.has(Version.parse("v1.30.5"))).isFalse();
  }

  @Test
  void a_script_that_starts_a_program_is_not_replaced() throws IOException {
    complete();
    Files.writeString(installed.resolve("kubelet"), "#!/bin/sh\nexec /opt/kubelet \"$@\"");
    assertThat(releases.missing(TO)).singleElement().asString().contains("kubelet is a script");
  }

  @Test
  void a_wrong_download_is_not_installed() throws IOException {
    complete();
    Files.writeString(release.resolve("kubelet"), "kubelet of v1.29.8");
    Files.writeString(release.resolve("kubectl"), "Not Found");
    assertThat(releases.missing(TO))
        .hasSize(2)
        .allMatch(each -> each.contains("does not contain the version v1.30.4"));
  }

  @Test
  void a_folder_that_cannot_take_the_program_is_reported() throws IOException {
    complete();
    Files.delete(installed);
    assertThat(releases.missing(TO))
        .singleElement()
        .asString()
        .contains(installed + "/ is not writable");
  }

  @Test
  void packages_that_apt_can_update_are_reported() throws IOException {
    complete();
    server.program("dpkg-query", "printf 'hold kubeadm\\ninstall kubelet\\n'; exit 1");
    assertThat(releases.missing(TO))
        .singleElement()
        .asString()
        .contains("node cp-1", "apt-mark hold kubelet\"", "releases: packages");
    server.program("dpkg-query", "printf 'hold kubeadm\\nhold kubelet\\n'; exit 1");
    assertThat(releases.missing(TO)).isEmpty();
  }

  @Test
  void without_a_folder_no_release_is_available() {
    SshReleases none =
        new SshReleases(
            null,
            List.of(),
            node -> TestSshServer.shell(connection),
            new KubeadmDistribution().installation());
    assertThat(none.missing(TO)).singleElement().asString().contains("no folder of releases");
  }

  @Test
  void only_archives_with_missing_images_are_loaded() throws IOException {
    complete();
    Path other = archive("other.tar", "registry.k8s.io/pause:3.9");
    ctr("registry.k8s.io/kube-apiserver:v1.30.4", "true");
    releases.loadImages(TestSshServer.NODE, TO);
    assertThat(calls).hasContent("--namespace k8s.io images import -");
    assertThat(folder.resolve("imported")).hasSameBinaryContentAs(other);
  }

  @Test
  void an_image_import_that_fails_makes_the_step_fail() throws IOException {
    complete();
    ctr("", "echo no space left >&2; exit 1");
    assertThatThrownBy(() -> releases.loadImages(TestSshServer.NODE, TO))
        .isInstanceOf(FileNotAccessible.class)
        .hasMessageContaining("cp-1")
        .hasMessageContaining("kubernetes.tar")
        .hasMessageContaining("no space left");
  }

  @Test
  void an_installed_program_is_not_copied_again() throws IOException {
    complete();
    Path kubelet = Files.writeString(installed.resolve("kubelet"), "an older one");
    releases.install(TestSshServer.NODE, Component.KUBELET, TO);
    assertThat(kubelet).hasContent("kubelet of v1.30.4");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kubelet)))
        .isEqualTo("rwxr-xr-x");
    Object before = Files.getLastModifiedTime(kubelet);
    Object key = Files.readAttributes(kubelet, "unix:ino").get("ino");
    releases.install(TestSshServer.NODE, Component.KUBELET, TO);
    assertThat((Object) Files.getLastModifiedTime(kubelet)).isEqualTo(before);
    assertThat(Files.readAttributes(kubelet, "unix:ino").get("ino")).isEqualTo(key);
  }

  @Test
  void an_invalid_image_archive_is_reported_with_its_path() throws IOException {
    complete();
    Path bad = Files.writeString(release.resolve("images/bad.tar"), "no archive");
    Path compressed = Files.writeString(release.resolve("images/airgap.tar.zst"), "");
    assertThat(releases.missing(TO))
        .anyMatch(each -> each.startsWith(bad + " is not an archive"))
        .anyMatch(each -> each.startsWith(compressed + " is compressed"));
  }

  @Test
  void an_archive_beside_the_programs_is_not_ignored() throws IOException {
    Files.createDirectories(release);
    Path archive = Files.writeString(release.resolve("airgap.tar"), "");
    assertThat(releases.missing(TO))
        .contains("move %s into %s".formatted(archive, release.resolve("images")));
  }

  @Test
  void a_machine_gets_only_programs_of_its_architecture() throws IOException {
    server.program("uname", "echo aarch64");
    complete();
    Files.write(release.resolve("kubelet"), program(62));
    assertThat(releases.missing(TO))
        .singleElement()
        .asString()
        .contains("kubelet is for amd64, but a node has arm64", "v1.30.4/arm64");
    assertThatThrownBy(() -> releases.install(TestSshServer.NODE, Component.KUBELET, TO))
        .hasMessageContaining("is for amd64");

    release = Files.createDirectory(release.resolve("arm64"));
    complete();
    Files.write(release.resolve("kubelet"), program(183));
    assertThat(releases.missing(TO)).isEmpty();
    releases.install(TestSshServer.NODE, Component.KUBELET, TO);
    assertThat(installed.resolve("kubelet")).hasBinaryContent(program(183));
  }

  private static byte[] program(int machine) {
    return ByteBuffer.allocate(64)
        .put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1})
        .put(18, (byte) machine)
        .put(32, "v1.30.4".getBytes(StandardCharsets.UTF_8))
        .array();
  }

  @Test
  void k3s_needs_one_program_and_no_images() throws IOException {
    Files.writeString(folder.resolve("unit"), "ExecStart=" + installed.resolve("k3s"));
    server.program("etcdctl", "true");
    server.program("etcdutl", "true");
    SshReleases k3s = releases(new K3sDistribution().installation());
    assertThat(k3s.missing(TO)).containsExactly("no program " + release.resolve("k3s"));
  }

  @Test
  void k3s_keeps_the_archive_so_that_it_pins_the_images() throws IOException {
    server.program("bash", "cat >/dev/null");
    Files.writeString(
        folder.resolve("unit"), "ExecStart=/opt/k3s agent --data-dir " + folder.resolve("data"));
    Files.writeString(release.resolve("k3s"), "v1.30.4");
    Path archive = archive("all.tar", "rancher/mirrored-pause:3.6");
    releases(new K3sDistribution().installation()).loadImages(TestSshServer.NODE, TO);
    assertThat(folder.resolve("data/agent/images/firedrill-v1.30.4-all.tar"))
        .hasSameBinaryContentAs(archive);
  }
}
