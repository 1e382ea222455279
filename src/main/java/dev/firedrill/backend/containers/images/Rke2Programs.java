package dev.firedrill.backend.containers.images;

import dev.firedrill.model.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The published files of RKE2 releases, which the user has downloaded. Firedrill cannot compile
 * RKE2.
 *
 * @param folder has one folder for each release, with the name of the release; null if the user
 *     named none
 */
record Rke2Programs(@Nullable Path folder) {

  static final String PROGRAM = "rke2.linux-amd64.tar.gz";
  static final String IMAGES = "rke2-images.linux-amd64.tar.zst";
  static final String DIGESTS = "sha256sum-amd64.txt";

  /** The reason why no image of that release can be built, if any. */
  Optional<String> problem(Version release) {
    List<String> files = List.of(PROGRAM, IMAGES, DIGESTS);
    List<String> missing =
        files.stream()
            .filter(file -> folder == null || !Files.isRegularFile(of(release).resolve(file)))
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "building the image of %s: expected %s in %s/%1$s, observed %s; download the files of this release, see docs/rke2.md"
                .formatted(
                    release,
                    missing,
                    folder == null ? "DIR" : folder,
                    folder == null ? "no --programs DIR" : "no such files"));
  }

  /** The list of digests stands for the large files, because the script checks them against it. */
  Program program(Version release, Path script) {
    String inputs =
        new Inputs("program")
            .text("version", release.toString())
            .files(script)
            .file(of(release).resolve(DIGESTS))
            .digest();
    return new Program("rke2", release.toString(), List.of(of(release), script), inputs);
  }

  private Path of(Version release) {
    return Objects.requireNonNull(folder).resolve(release.toString());
  }
}
