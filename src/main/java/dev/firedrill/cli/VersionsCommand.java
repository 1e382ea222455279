package dev.firedrill.cli;

import dev.firedrill.cli.options.Output;
import dev.firedrill.model.Version;
import dev.firedrill.release.Minor;
import dev.firedrill.release.Releases;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.scenario.ReleaseNames;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code firedrill versions}: the Kubernetes versions that can be rehearsed. */
@Command(
    name = "versions",
    description = "Lists the Kubernetes versions that can be rehearsed, and on which backends.",
    mixinStandardHelpOptions = true)
final class VersionsCommand implements Callable<Integer> {

  private static final String ROW = "%-9s%-19s%-17s%-10s%s";

  private final ProjectFiles home;
  private final Backends backends;

  @Mixin private Output output = new Output();

  VersionsCommand(ProjectFiles home, Backends backends) {
    this.home = home;
    this.backends = backends;
  }

  @Override
  public Integer call() {
    Map<Version, Row> rows = new TreeMap<>();
    Releases.known()
        .minors()
        .forEach((version, minor) -> rows.put(version, Row.of(version, minor)));
    for (Backend backend : backends.all()) {
      if (!backend.simulated() && backend.makesClusters()) {
        for (Version release : backend.ready()) {
          rows.entrySet().stream()
              .filter(row -> release.minorsAhead(row.getKey()) == 0)
              .forEach(row -> row.getValue().add(backend.name(), release));
        }
      }
    }
    if (output.isJson()) {
      output.json(Map.of("versions", rows.values()));
      return ExitCode.OK;
    }
    output.line(
        ROW.formatted("MINOR", "PATCH RELEASES", "SUPPORTED UNTIL", "ETCD", "REAL CLUSTERS"));
    rows.values().forEach(row -> output.line(row.text()));
    output.line("A simulated cluster can have any patch release of these minor versions.");
    for (String name : List.of("k3s", "rke2")) {
      output.line(
          "Clusters with %1$s (--backend simulated-%1$s or %1$s) can have ".formatted(name)
              + releases(name)
              + ", and other patch releases of these minor versions.");
    }
    output.line("\"./firedrill images build VERSION\" makes a version available to real clusters.");
    return ExitCode.OK;
  }

  private String releases(String distribution) {
    Path folder = home.path().resolve("distributions").resolve(distribution);
    return ReleaseNames.read(folder.resolve("releases.properties")).stands().values().stream()
        .sorted()
        .map(Version::toString)
        .collect(Collectors.joining(", "));
  }

  /**
   * One minor version.
   *
   * @param newest its newest known patch release
   * @param supportedUntil the last day with patch releases; empty if there are only previews
   * @param real the releases of real clusters, by backend
   */
  record Row(
      String minor,
      String newest,
      String supportedUntil,
      String etcd,
      Map<String, List<String>> real) {

    static Row of(Version version, Minor minor) {
      Version newest = new ArrayList<>(minor.images().keySet()).get(minor.images().size() - 1);
      return new Row(
          version.major() + "." + version.minor(),
          newest.toString(),
          Optional.ofNullable(minor.supportedUntil()).map(Object::toString).orElse(""),
          Releases.known().images(newest).etcdVersion().number(),
          new TreeMap<>());
    }

    void add(String backend, Version release) {
      real.computeIfAbsent(backend, any -> new ArrayList<>()).add(release.toString());
    }

    String text() {
      Map<String, List<String>> backends = new TreeMap<>();
      real.forEach(
          (backend, releases) ->
              backends
                  .computeIfAbsent(String.join(", ", releases), any -> new ArrayList<>())
                  .add(backend));
      List<String> clusters =
          backends.entrySet().stream()
              .map(each -> "%s (%s)".formatted(each.getKey(), String.join(", ", each.getValue())))
              .toList();
      return ROW.formatted(
              minor,
              "to " + newest,
              supportedUntil.isEmpty() ? "not released" : supportedUntil,
              etcd,
              String.join("; ", clusters))
          .stripTrailing();
    }
  }
}
