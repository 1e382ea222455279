package dev.firedrill.backend.ssh;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * An archive of container images in the format of {@code docker save} and {@code ctr images
 * export}: a tar file with Docker's {@code manifest.json}, OCI's {@code index.json}, or both.
 */
final class ImageArchive {

  private static final String DOCKER = "manifest.json";
  private static final String OCI = "index.json";

  private ImageArchive() {}

  /**
   * The full names of the images in the archive.
   *
   * @throws IOException if the file is not such an archive, or has no image names
   */
  static Set<String> names(Path file) throws IOException {
    Set<String> names = new TreeSet<>();
    try (InputStream stream = new BufferedInputStream(Files.newInputStream(file));
        TarArchiveInputStream tar = new TarArchiveInputStream(stream)) {
      for (TarArchiveEntry each = tar.getNextEntry(); each != null; each = tar.getNextEntry()) {
        String entry = each.getName().replaceFirst("^\\./", "");
        if (entry.equals(DOCKER)) {
          for (JsonNode image : json(tar)) {
            image.path("RepoTags").forEach(tag -> names.add(tag.asText()));
          }
        } else if (entry.equals(OCI)) {
          for (JsonNode image : json(tar).path("manifests")) {
            String name = image.path("annotations").path("io.containerd.image.name").asText();
            if (!name.isEmpty()) {
              names.add(name);
            }
          }
        }
      }
    } catch (IOException e) {
      throw new IOException(file + " is not an archive of container images: " + e.getMessage(), e);
    }
    if (names.isEmpty()) {
      throw new IOException(
          file
              + " is not an archive of container images: expected image names in "
              + DOCKER
              + " or "
              + OCI
              + ", found none");
    }
    return names;
  }

  private static JsonNode json(InputStream entry) throws IOException {
    return JsonMapper.builder().build().readTree(entry.readAllBytes());
  }

  /** The archives in a folder, also compressed ones, sorted; none if the folder is missing. */
  static List<Path> in(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> found = Files.list(folder)) {
      return found
          .filter(file -> file.toString().matches(".*\\.(tar(\\.(gz|zst|xz))?|tgz)"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + folder, e);
    }
  }
}
