package dev.firedrill.backend.containers.images;

import dev.firedrill.model.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the images of a cluster's machines from Go modules and Debian packages. Skips artifacts
 * with unchanged inputs, and removes images that a new image replaces.
 */
public final class ImageBuild {

  private final Host host;
  private final ImageSources sources;
  private final Workplace workplace;
  private final Engine engine;
  private final Prerequisites prerequisites;

  /**
   * Does not access the disk yet.
   *
   * @param sources the folder {@code clusters/images}
   * @param cache the folder for compiled programs and logs
   */
  public ImageBuild(ImageSources sources, Path cache) {
    this(new LocalHost(), sources, cache);
  }

  /**
   * Builds from that folder. Caches compiled programs in {@code FIREDRILL_CACHE}; the default is
   * {@code ~/.cache/firedrill}.
   */
  public static ImageBuild of(Path sources) {
    return new ImageBuild(new ImageSources(sources), cache());
  }

  /** The folder {@code FIREDRILL_CACHE}, or {@code ~/.cache/firedrill}. */
  public static Path cache() {
    return Optional.ofNullable(System.getenv("FIREDRILL_CACHE"))
        .map(Path::of)
        .orElse(Path.of(System.getProperty("user.home"), ".cache", "firedrill"));
  }

  ImageBuild(Host host, ImageSources sources, Path cache) {
    this.host = host;
    this.sources = sources;
    this.workplace = new Workplace(cache);
    this.engine = new Engine(host);
    this.prerequisites = new Prerequisites(host, engine, sources);
  }

  /**
   * Builds the load balancer and the node images of those releases.
   *
   * @param versions Kubernetes releases; empty means all pinned releases
   * @param renew if true, builds all images again to get newer Debian packages; reuses compiled
   *     programs
   * @param progress receives each step
   * @throws BuildRefused before the build starts, with all problems
   * @throws StepFailed if a step fails, with the end of its output
   */
  public void build(List<String> versions, boolean renew, BuildProgress progress) {
    prerequisites.check(versions);
    workplace.exclusively(() -> buildAlone(versions, renew, progress));
  }

  /**
   * Adds a release to the pinned ones: its Go modules, and the facts in {@code clusters/releases}.
   *
   * @throws BuildRefused if the version is malformed or the folder is not writable
   * @throws StepFailed if the release does not exist, or a module is not available
   */
  public void add(String version, BuildProgress progress) {
    try {
      Version.parse(version);
    } catch (IllegalArgumentException malformed) {
      throw new BuildRefused(List.of(String.valueOf(malformed.getMessage())));
    }
    prerequisites.checkSources();
    workplace.exclusively(
        () -> {
          String title = "add " + version;
          progress.planned(1, List.of());
          progress.started(title);
          new Step(title, host, workplace.log(title))
              .run(HostCommand.of(sources.path("programs/pin").toString(), version));
          progress.ended();
        });
  }

  /**
   * Compiles kind, which no image contains. Measurements compare clusters of kind with clusters of
   * Firedrill.
   *
   * @throws BuildRefused before the build starts, with all problems
   * @throws StepFailed if the compilation fails
   */
  public void buildKind(BuildProgress progress) {
    prerequisites.checkPrograms(List.of());
    workplace.exclusively(() -> compile(List.of(blueprint().kind()), progress));
  }

  /**
   * Compiles the control plane programs of those releases, and kwok. "rehearse" runs them without
   * an image.
   *
   * @throws BuildRefused before the build starts, with all problems
   * @throws StepFailed if a compilation fails
   */
  public void buildPrograms(List<String> versions, BuildProgress progress) {
    prerequisites.checkPrograms(versions);
    workplace.exclusively(() -> compile(blueprint().programs(releases(versions)), progress));
  }

  private void compile(List<Program> wanted, BuildProgress progress) {
    Compiler compiler = new Compiler(host, workplace);
    List<Artifact> made = wanted.stream().filter(compiler::has).map(Artifact.class::cast).toList();
    List<Artifact> missing = new ArrayList<>(wanted);
    missing.removeAll(made);
    progress.planned(missing.size(), titles(made));
    make(new BuildPlan(missing, made), progress);
    progress.finished();
  }

  /** The program that {@link #buildKind} compiles; empty if it is missing or outdated. */
  public Optional<Path> kind() {
    if (!sources.exist() || !host.has("go")) {
      return Optional.empty();
    }
    Program kind = blueprint().kind();
    return new Compiler(host, workplace).has(kind)
        ? Optional.of(workplace.binaries(kind).resolve(kind.name()))
        : Optional.empty();
  }

  /**
   * The steps of {@link #build}, in order; builds nothing.
   *
   * @throws BuildRefused with all problems
   */
  public List<String> planned(List<String> versions) {
    prerequisites.checkPrograms(versions);
    List<Image> images = images(versions);
    Map<String, Engine.Present> present =
        engine.problem().isPresent() ? Map.of() : engine.present(tags(images));
    return titles(plan(images, present).toMake());
  }

  /** The images of all pinned releases, with their state in the engine. */
  public List<ImageState> list() {
    prerequisites.check(List.of());
    List<Image> images = images(List.of());
    Map<String, Engine.Present> present = engine.present(tags(images));
    return images.stream()
        .map(image -> ImageState.of(image.tag(), image.inputs(), present.get(image.tag())))
        .toList();
  }

  private void buildAlone(List<String> versions, boolean renew, BuildProgress progress) {
    installPackages(progress);
    List<Image> images = images(versions);
    Map<String, Engine.Present> before = engine.present(tags(images));
    BuildPlan plan = plan(images, renew ? Map.of() : before);
    progress.planned(plan.toMake().size(), titles(plan.reused()));
    make(plan, progress);
    engine.removeReplaced();
    progress.finished();
  }

  private List<Image> images(List<String> versions) {
    return blueprint().images(releases(versions));
  }

  private List<Version> releases(List<String> versions) {
    return versions.isEmpty()
        ? sources.pinnedVersions()
        : versions.stream().map(Version::parse).distinct().toList();
  }

  private Blueprint blueprint() {
    return new Blueprint(sources, new GoToolchain(host).version());
  }

  private BuildPlan plan(List<Image> images, Map<String, Engine.Present> present) {
    Compiler compiler = new Compiler(host, workplace);
    return BuildPlan.of(
        images,
        artifact -> {
          if (artifact instanceof Program program) {
            return compiler.has(program);
          }
          Engine.Present found = present.get(((Image) artifact).tag());
          return found != null && found.inputs().equals(artifact.inputs());
        });
  }

  private void make(BuildPlan plan, BuildProgress progress) {
    Compiler compiler = new Compiler(host, workplace);
    try (ModuleFetch fetch = new ModuleFetch(compiler)) {
      fetch.begin(plan.toMake());
      for (Artifact artifact : plan.toMake()) {
        progress.started(artifact.title());
        make(artifact, compiler, workplace.log(artifact.title()));
        progress.ended();
      }
    }
  }

  private void make(Artifact artifact, Compiler compiler, Path log) {
    if (artifact instanceof Program program) {
      compiler.compile(program, log);
    } else if (artifact instanceof DebianImage image) {
      new Assembly(host, workplace).make(image, log);
    } else if (artifact instanceof BuiltImage image) {
      new Assembly(host, workplace).make(image, log);
    } else if (artifact instanceof NodeImage image) {
      new NodeAssembly(host, workplace).make(image, log);
    }
  }

  private void installPackages(BuildProgress progress) {
    List<String> missing = prerequisites.missingPackages();
    if (missing.isEmpty()) {
      return;
    }
    String title = "install Debian packages " + String.join(" ", missing);
    progress.started(title);
    Step step = new Step(title, host, workplace.log(title));
    step.run(HostCommand.of("apt-get", "update"));
    List<String> argv =
        new ArrayList<>(List.of("apt-get", "install", "--yes", "--no-install-recommends"));
    argv.addAll(missing);
    step.run(HostCommand.of(argv).with("DEBIAN_FRONTEND", "noninteractive"));
    progress.ended();
  }

  private static List<String> tags(List<Image> images) {
    List<String> tags = new ArrayList<>();
    BuildPlan.of(images, artifact -> false).toMake().stream()
        .filter(Image.class::isInstance)
        .forEach(image -> tags.add(((Image) image).tag()));
    return tags;
  }

  private static List<String> titles(List<Artifact> artifacts) {
    return artifacts.stream().map(Artifact::title).toList();
  }

  /**
   * Compiles the engine for network policies and the KMS plugin.
   *
   * @throws StepFailed if the compilation fails
   */
  public void buildAddOns(BuildProgress progress) {
    prerequisites.checkPrograms(List.of());
    workplace.exclusively(() -> compile(List.of(blueprint().addOns()), progress));
  }
}
