package dev.firedrill.backend.containers.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the program of {@link ImageBuild#buildAddOns} in the cache. */
public final class CompiledAddOns {
  private CompiledAddOns() {}

  /** The file; empty if it was not compiled. */
  public static Optional<Path> find() {
    try (Stream<Path> folders = Files.list(ImageBuild.cache().resolve("programs"))) {
      return folders
          .map(folder -> folder.resolve("addons"))
          .filter(Files::isRegularFile)
          .findFirst();
    } catch (IOException noCache) {
      return Optional.empty();
    }
  }
}
