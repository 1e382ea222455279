package dev.firedrill.scenario;

import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.StepDefinition;
import dev.firedrill.operations.node.DrainOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The shared lists of steps, clusters and steps that scenario files can use.
 *
 * @param home the folder with {@code scenarios/} and {@code clusters/}
 * @param vocabulary all steps
 * @param dialect the differences of the distribution
 * @param topologies reads a topology file; throws {@link InvalidFile}
 * @param versions the versions that replace those of a scenario file
 * @param drains the options of all drains, if they are not in the scenario file
 */
public record ScenarioLibrary(
    Path home,
    List<StepDefinition> vocabulary,
    DistributionOverrides dialect,
    Function<Path, Topology> topologies,
    VersionChoice versions,
    DrainOptions drains) {

  /** The key of a scenario file with the options of all its drains. */
  static final String DRAIN_OPTIONS = "drain-options";

  private static final String YAML = ".yaml";

  /** Marks a folder whose scenarios have other steps, and therefore another reader. */
  private static final String OWN_STEPS = "own-steps.txt";

  /** Copies the list. */
  public ScenarioLibrary {
    vocabulary = List.copyOf(vocabulary);
  }

  /** A library without differences between distributions. */
  public ScenarioLibrary(
      Path home, List<StepDefinition> vocabulary, Function<Path, Topology> topologies) {
    this(
        home,
        vocabulary,
        new DistributionOverrides(home.resolve("scenarios"), ReleaseNames.AS_WRITTEN),
        topologies);
  }

  /** A library that keeps the versions of scenario files. */
  public ScenarioLibrary(
      Path home,
      List<StepDefinition> vocabulary,
      DistributionOverrides dialect,
      Function<Path, Topology> topologies) {
    this(home, vocabulary, dialect, topologies, VersionChoice.OF_THE_FILE, DrainOptions.NONE);
  }

  /** The same library with other versions. */
  public ScenarioLibrary choosing(VersionChoice versions) {
    return new ScenarioLibrary(home, vocabulary, dialect, topologies, versions, drains);
  }

  /** The same library with other options for all drains. */
  public ScenarioLibrary permitting(DrainOptions drains) {
    return new ScenarioLibrary(home, vocabulary, dialect, topologies, versions, drains);
  }

  /** The text of a scenario file with the versions and the drain options of this library. */
  String applied(String text, YamlMapping top) {
    String chosen = versions.applied(text, top);
    if (drains.equals(DrainOptions.NONE)) {
      return chosen;
    }
    Optional<YamlValue> written = top.find(DRAIN_OPTIONS);
    written.ifPresent(
        item ->
            item.wrong("change the options here, or remove them here and use the command line"));
    return written.isPresent()
        ? chosen
        : chosen
            + "%n%s: {force: %s, delete-emptydir-data: %s}%n"
                .formatted(DRAIN_OPTIONS, drains.force(), drains.deleteEmptyDirData());
  }

  /**
   * The file of a scenario.
   *
   * @param written a path that ends with {@code .yaml}, or a name in {@code scenarios/}
   * @throws InvalidFile if it does not exist, with a similar name
   */
  public Path scenario(String written) {
    Path path = Path.of(written);
    if (written.endsWith(YAML)) {
      return path;
    }
    Path named = scenarios().resolve(written + YAML);
    if (!Files.isRegularFile(named)) {
      throw new InvalidFile(
          List.of(
              new Problem(
                  named,
                  0,
                  "",
                  (Files.isRegularFile(path)
                          ? "the name of a scenario file must end with " + YAML
                          : "no such scenario")
                      + Suggestion.hint(written, names(), "\"./firedrill list\" shows all"))));
    }
    return named;
  }

  /**
   * The names of all scenarios that can run, sorted. Game days are left out, to keep their faults
   * secret.
   */
  public List<String> names() {
    return below(scenarios())
        .filter(name -> !name.matches("(steps|refused|gamedays)/.*"))
        .filter(name -> !Files.exists(scenarios().resolve(name).resolveSibling(OWN_STEPS)))
        .toList();
  }

  /**
   * The topology file with that name in {@code clusters/}, or with that path beside the scenario.
   */
  Path cluster(String written, Path scenario) {
    return written.endsWith(YAML)
        ? scenario.toAbsolutePath().resolveSibling(written).normalize()
        : clusters().resolve(written + YAML);
  }

  /** The names of all topologies, sorted. */
  public List<String> clusterNames() {
    return below(clusters()).filter(name -> !name.contains("/")).toList();
  }

  /** The topology file with that name. */
  public Path cluster(String name) {
    return clusters().resolve(name + YAML);
  }

  /** A shared list; empty if there is a problem. */
  Optional<SharedList> sharedList(String name, YamlValue user) {
    Path own = dialect.folder().resolve("steps").resolve(name + YAML);
    Path file = Files.isRegularFile(own) ? own : scenarios().resolve("steps").resolve(name + YAML);
    if (!Files.isRegularFile(file)) {
      user.wrong(
          vocabulary.stream().anyMatch(step -> step.name().equals(name))
              ? "\"%s\" is a step, not a shared list; write it without \"use\"".formatted(name)
              : "no shared list \"%s\" (%s)%s"
                  .formatted(name, file, Suggestion.hint(name, listNames())));
      return Optional.empty();
    }
    return YamlFile.read(file, user.problems()).flatMap(SharedList::of);
  }

  /** The names of all shared lists, sorted. */
  List<String> listNames() {
    return Stream.of(dialect.folder(), scenarios())
        .flatMap(folder -> below(folder.resolve("steps")))
        .distinct()
        .sorted()
        .toList();
  }

  private Path scenarios() {
    return home.resolve("scenarios");
  }

  private Path clusters() {
    return home.resolve("clusters");
  }

  private static Stream<String> below(Path folder) {
    if (!Files.isDirectory(folder)) {
      return Stream.of();
    }
    try (Stream<Path> files = Files.walk(folder, 2)) {
      return files
          .map(file -> folder.relativize(file).toString())
          .filter(name -> name.endsWith(YAML))
          .map(name -> name.substring(0, name.length() - YAML.length()))
          .sorted()
          .toList()
          .stream();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot list " + folder, e);
    }
  }
}
