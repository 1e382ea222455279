package dev.firedrill.backend.containers.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.model.Sha256;
import dev.firedrill.model.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses placeholders for the files of a release. No test builds or starts an image of RKE2. */
class Rke2ProgramsTest {

  private static final Version RELEASE = Version.parse("v1.30.4+rke2r1");
  private static final Path SOURCES = Path.of("clusters/images");

  @TempDir Path folder;
  @TempDir Path cache;

  @BeforeEach
  void download() throws IOException {
    Files.createDirectory(file(""));
    StringBuilder digests = new StringBuilder();
    for (String name : List.of(Rke2Programs.PROGRAM, Rke2Programs.IMAGES)) {
      digests.append(
          Sha256.hex(Files.readAllBytes(Files.writeString(file(name), name))) + "  " + name + "\n");
    }
    Files.writeString(file(Rke2Programs.DIGESTS), digests);
  }

  @Test
  void missing_files_are_named() throws IOException {
    assertThat(new Rke2Programs(folder).problem(RELEASE)).isEmpty();
    assertThat(new Rke2Programs(null).problem(RELEASE).orElseThrow()).contains("no --programs DIR");
    Files.delete(file(Rke2Programs.IMAGES));
    assertThat(new Rke2Programs(folder).problem(RELEASE).orElseThrow())
        .contains(Rke2Programs.IMAGES)
        .doesNotContain(Rke2Programs.PROGRAM);
  }

  @Test
  void the_node_image_needs_no_compiled_kubernetes() {
    List<Image> images =
        new Blueprint(new ImageSources(SOURCES, folder), "go1").images(List.of(RELEASE));
    assertThat(BuildPlan.of(images, artifact -> false).toMake())
        .extracting(Artifact::title)
        .contains("store cluster images in firedrill/node:v1.30.4-rke2r1")
        .noneMatch(title -> title.matches("compile (kubernetes|k3s).*"));
  }

  @Test
  void only_files_with_their_published_digest_are_used() throws IOException {
    assertThat(take().resolve(Rke2Programs.IMAGES))
        .hasSameTextualContentAs(file(Rke2Programs.IMAGES));
    Files.writeString(file(Rke2Programs.IMAGES), "truncated");
    assertThatThrownBy(this::take).hasMessageContaining("checking " + Rke2Programs.IMAGES);
    Files.writeString(file(Rke2Programs.DIGESTS), "");
    assertThatThrownBy(this::take).hasMessageContaining("checking " + Rke2Programs.PROGRAM);
  }

  private Path take() {
    Program program = new Rke2Programs(folder).program(RELEASE, SOURCES.resolve("rke2-release"));
    Workplace workplace = new Workplace(cache);
    workplace.exclusively(
        () -> new Compiler(new LocalHost(), workplace).compile(program, workplace.log("rke2")));
    return workplace.binaries(program);
  }

  private Path file(String name) {
    return folder.resolve(RELEASE.toString()).resolve(name);
  }
}
