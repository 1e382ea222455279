package dev.firedrill.cli.options;

import dev.firedrill.model.Seed;
import dev.firedrill.report.folder.Signature;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The common options of {@code run} and {@code certify}. */
public final class RunOptions {

  @Option(
      names = "--backend",
      paramLabel = "NAME",
      description =
          "The backend: simulated (default), or real clusters in containers."
              + " \"list\" shows all backends. certify accepts several, separated by"
              + " commas, or all.")
  private @Nullable String backend;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "The source of all random choices (default: from the clock). The output"
              + " contains it.")
  private @Nullable Long seed;

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder for reports (default: reports/).")
  private @Nullable Path reports;

  @Option(
      names = "--sign-with",
      paramLabel = "KEY",
      description =
          "Signs the report with this private Ed25519 key. verify-evidence checks the signature.")
  private @Nullable Path signWith;

  /**
   * Returns what signs a report folder; it does nothing without the option.
   *
   * @throws CommandRefused if the file has no such key
   */
  public Consumer<Path> signer() {
    if (signWith == null) {
      return folder -> {};
    }
    PrivateKey key = SigningKey.privateKey("--sign-with", signWith);
    return folder -> Signature.write(folder, key);
  }

  /**
   * Returns the requested backend.
   *
   * @throws CommandRefused if there is no backend with this name
   */
  public Backend backend(Backends backends) {
    return backends.named(names());
  }

  /**
   * Returns the requested backends, at least one.
   *
   * @throws CommandRefused with all unknown names
   */
  public List<Backend> backends(Backends backends) {
    return backends.listed(names());
  }

  /** Returns true if the option {@code --backend} is present. */
  public boolean namesBackend() {
    return backend != null;
  }

  /** The value of {@code --backend}, or its default. */
  public String names() {
    return backend == null ? "simulated" : backend;
  }

  /** Returns the requested seed, or empty. */
  public Optional<Seed> seed() {
    return Optional.ofNullable(seed).map(Seed::new);
  }

  /** Returns the folder for reports. */
  public Path reports(ProjectFiles home) {
    return reports == null ? home.reports() : reports;
  }
}
