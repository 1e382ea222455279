package dev.firedrill.backend.containers.images;

import dev.firedrill.model.Version;
import dev.firedrill.release.ReleaseImages;
import dev.firedrill.release.Releases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the prerequisites of a build and reports all problems at once. */
final class Prerequisites {

  /** Required programs, with the Debian packages that contain them. */
  private static final Map<String, List<String>> PACKAGES =
      Map.of("mmdebstrap", List.of("mmdebstrap"), "gcc", List.of("gcc", "libc6-dev"));

  private final Host host;
  private final Engine engine;
  private final ImageSources sources;

  Prerequisites(Host host, Engine engine, ImageSources sources) {
    this.host = host;
    this.engine = engine;
    this.sources = sources;
  }

  /**
   * Checks all prerequisites.
   *
   * @throws BuildRefused with all problems
   */
  void check(List<String> versions) {
    List<String> problems = ofPrograms(versions);
    engine.problem().ifPresent(problems::add);
    if (!host.isRoot()) {
      problems.add("collecting Debian packages needs root; run this command as root");
    }
    if (!missingPackages().isEmpty() && !host.has("apt-get")) {
      problems.add(
          "cannot install "
              + String.join(", ", missingPackages())
              + ": this machine has no apt-get; build on a Debian machine, or use kindest/node images");
    }
    if (!problems.isEmpty()) {
      throw new BuildRefused(problems);
    }
  }

  /**
   * Checks what is needed to compile programs: no engine, and no root.
   *
   * @throws BuildRefused with all problems
   */
  void checkPrograms(List<String> versions) {
    List<String> problems = ofPrograms(versions);
    if (!problems.isEmpty()) {
      throw new BuildRefused(problems);
    }
  }

  private List<String> ofPrograms(List<String> versions) {
    List<String> problems = new ArrayList<>();
    if (sources.exist()) {
      versions.forEach(version -> checkVersion(version, problems));
    }
    sourceProblem().ifPresent(problems::add);
    return problems;
  }

  /**
   * Checks what is needed to add a release.
   *
   * @throws BuildRefused with the problem
   */
  void checkSources() {
    sourceProblem()
        .ifPresent(
            problem -> {
              throw new BuildRefused(List.of(problem));
            });
  }

  private Optional<String> sourceProblem() {
    return sources.exist()
        ? new GoToolchain(host).problem()
        : Optional.of(
            sources.path("programs") + " is missing; run this command in Firedrill's folder");
  }

  /** The Debian packages that the build needs and this machine lacks. */
  List<String> missingPackages() {
    Map<String, List<String>> missing = new LinkedHashMap<>(PACKAGES);
    missing.keySet().removeIf(host::has);
    return missing.values().stream().flatMap(List::stream).sorted().toList();
  }

  private void checkVersion(String text, List<String> problems) {
    Version version;
    try {
      version = Version.parse(text);
    } catch (IllegalArgumentException malformed) {
      problems.add(String.valueOf(malformed.getMessage()));
      return;
    }
    if (Releases.isRke2(version)) {
      sources.rke2().problem(version).ifPresent(problems::add);
      return;
    }
    if (!sources.isPinned(version)) {
      problems.add(
          "release "
              + version
              + " is not pinned; pinned releases are "
              + sources.pinnedVersions()
              + "; add it with \"firedrill images add "
              + version
              + "\"");
      return;
    }
    try {
      checkComponents(version, problems);
    } catch (RuntimeException unusable) {
      problems.add(String.valueOf(unusable.getMessage()));
    }
  }

  private void checkComponents(Version release, List<String> problems) {
    ReleaseImages images = Releases.known().images(release);
    Map<String, String> wanted = new LinkedHashMap<>();
    wanted.put(
        "etcd",
        Releases.isK3s(release) ? sources.component("etcd") : images.etcdVersion().toString());
    wanted.put("coredns", images.coredns());
    wanted.forEach(
        (program, version) -> {
          if (!sources.isPinned(program, version)) {
            problems.add(
                "release %s needs %s %s, which is not pinned; add it with \"firedrill images add %s\""
                    .formatted(release, program, version, release));
          }
        });
  }
}
