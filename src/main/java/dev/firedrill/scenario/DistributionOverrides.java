package dev.firedrill.scenario;

import dev.firedrill.fault.Fault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The parts of scenario files that differ between distributions.
 *
 * @param folder the folder with {@code steps/}, whose lists replace shared lists of steps
 * @param releases the distribution's releases for Kubernetes versions
 * @param faultProblems the reasons why the distribution's clusters cannot have a fault
 */
public record DistributionOverrides(
    Path folder, ReleaseNames releases, Function<Fault, List<String>> faultProblems) {

  /** Accepts all faults. */
  public DistributionOverrides(Path folder, ReleaseNames releases) {
    this(folder, releases, fault -> List.of());
  }

  /**
   * The overrides in the folder {@code distributions/NAME}. If it does not exist, there are none.
   *
   * @param home Firedrill's own folder
   */
  public static DistributionOverrides of(Path home, String distribution) {
    Path folder = home.resolve("distributions").resolve(distribution);
    return new DistributionOverrides(
        withSteps(folder), ReleaseNames.read(folder.resolve("releases.properties")));
  }

  /** The same overrides with a check of faults. */
  public DistributionOverrides checking(Function<Fault, List<String>> problems) {
    return new DistributionOverrides(folder, releases, problems);
  }

  /**
   * The file {@code steps-from} names another distribution, whose lists of steps fit this one too.
   */
  private static Path withSteps(Path folder) {
    Path file = folder.resolve("steps-from");
    try {
      return Files.exists(file) ? folder.resolveSibling(Files.readString(file).strip()) : folder;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
