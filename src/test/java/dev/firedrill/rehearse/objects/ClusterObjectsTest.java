package dev.firedrill.rehearse.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.Version;
import dev.firedrill.review.ApiObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterObjectsTest {

  private static final String NODE =
      """
      apiVersion: v1
      kind: Node
      metadata: {name: %s}
      status: {nodeInfo: {kubeletVersion: %s}}
      """;

  private static final String SERVICE =
      """
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Service, metadata: {name: dns, namespace: kube-system},
         spec: {clusterIP: 10.43.0.10}}
      """;

  private static ClusterObjects read(Path folder, String text) throws IOException {
    Path file = Files.writeString(folder.resolve("objects.yaml"), text);
    return ObjectsFile.read(file);
  }

  @Test
  void documents_and_lists_are_read_and_can_be_saved(@TempDir Path folder) throws IOException {
    ClusterObjects cluster =
        read(
            folder,
            "---\n# comment\n---\n" + NODE.formatted("a", "v1.36.2") + "---\n" + SERVICE + "---\n");
    assertThat(cluster.objects())
        .extracting(ApiObject::title)
        .containsExactly("Node a", "Service kube-system/dns");
    Path saved = folder.resolve("saved.yaml");
    ClusterObjects incomplete =
        new ClusterObjects(
            cluster.objects(),
            List.of(new Unread("gadgets (a/v1)", "no", Unread.Cause.OBJECTS_UNREADABLE)));
    ObjectsFile.write(saved, incomplete);
    assertThat(ObjectsFile.read(saved)).isEqualTo(incomplete);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)))
        .isEqualTo("rw-------");
  }

  @Test
  void the_newest_kubelet_gives_the_version(@TempDir Path folder) throws IOException {
    ClusterObjects cluster =
        read(folder, NODE.formatted("a", "v1.36.2") + "---\n" + NODE.formatted("b", "v1.35.9"));
    assertThat(cluster.version()).contains(Version.parse("v1.36.2"));
    assertThat(read(folder, SERVICE).version()).isEmpty();
  }

  @Test
  void the_service_range_contains_the_services(@TempDir Path folder) throws IOException {
    assertThat(ServiceRange.of(read(folder, SERVICE))).isEqualTo("10.32.0.0/12");
    assertThat(ServiceRange.of(new ClusterObjects(List.of(), List.of()))).isEqualTo("10.96.0.0/12");
  }

  @Test
  void a_file_without_objects_is_refused(@TempDir Path folder) {
    assertThatThrownBy(() -> read(folder, "name: upgrade\n"))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("without \"kind\"");
  }
}
