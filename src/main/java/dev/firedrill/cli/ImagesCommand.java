package dev.firedrill.cli;

import dev.firedrill.backend.containers.images.BuildRefused;
import dev.firedrill.backend.containers.images.ImageBuild;
import dev.firedrill.backend.containers.images.ImageSources;
import dev.firedrill.backend.containers.images.ImageState;
import dev.firedrill.backend.containers.images.StepFailed;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.run.ProjectFiles;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code firedrill images}: the images for clusters in containers. */
@Command(name = "images", description = "Builds and lists the images for clusters in containers.")
public final class ImagesCommand implements Runnable {

  private static final int USAGE = 64;
  private static final int HARNESS_ERROR = 70;
  private static final long BYTES_PER_MEGABYTE = 1_000_000;

  @Spec private CommandSpec spec;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help message and exit.")
  private boolean help;

  private final Path sources;

  /** Uses the sources in {@code clusters/images}. */
  public ImagesCommand(ProjectFiles home) {
    this.sources = home.path().resolve("clusters").resolve("images");
  }

  /** Prints the help if there is no subcommand. */
  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }

  @Command(
      name = "build",
      description = "Builds the load balancer and a node image for each Kubernetes version.")
  int build(
      @Parameters(
              paramLabel = "VERSION",
              arity = "0..*",
              description =
                  "Kubernetes versions, for example v1.29.4 (default: all pinned" + " versions).")
          List<String> versions,
      @Option(names = "--dry-run", description = "Prints the images to build, and builds nothing.")
          boolean dryRun,
      @Option(
              names = "--renew",
              description = "Builds all images again, with the current Debian packages.")
          boolean renew,
      @Option(
              names = "--kind",
              description =
                  "Also compiles kind, for \"bench cluster --against kind\". Without"
                      + " a version, builds only kind.")
          boolean kind,
      @Option(
              names = "--programs",
              paramLabel = "DIR",
              description =
                  "The downloaded files of RKE2 releases, in DIR/VERSION. See docs/rke2.md.")
          Path programs) {
    ImageBuild build = new ImageBuild(new ImageSources(sources, programs), ImageBuild.cache());
    PrintWriter out = spec.commandLine().getOut();
    List<String> wanted = versions == null ? new ArrayList<>() : versions;
    return reporting(
        () -> {
          boolean images = !kind || !wanted.isEmpty();
          if (dryRun) {
            plan(build, images, wanted, kind).forEach(out::println);
            return;
          }
          if (images) {
            build.build(wanted, renew, new PrintedProgress(out, new MonotonicTimeSource()));
          }
          if (kind) {
            ImageBuild.of(sources).buildKind(new PrintedProgress(out, new MonotonicTimeSource()));
          }
        });
  }

  private static List<String> plan(
      ImageBuild build, boolean images, List<String> versions, boolean kind) {

    List<String> plan = new ArrayList<>(images ? build.planned(versions) : List.of());
    if (kind && build.kind().isEmpty()) {
      plan.add("compile kind");
    }
    return plan;
  }

  @Command(
      name = "programs",
      description = {
        "Compiles the control plane programs of Kubernetes versions, without images.",
        "\"rehearse\" runs them."
      })
  int programs(
      @Parameters(
              paramLabel = "VERSION",
              arity = "1..*",
              description = "Kubernetes versions, for example v1.36.8.")
          List<String> versions) {
    PrintWriter out = spec.commandLine().getOut();
    return reporting(
        () ->
            ImageBuild.of(sources)
                .buildPrograms(versions, new PrintedProgress(out, new MonotonicTimeSource())));
  }

  @Command(
      name = "add",
      description = {
        "Adds a Kubernetes release to those that \"images build\" can build.",
        "Resolves its Go modules, and writes what it needs to clusters/releases."
      })
  int add(
      @Parameters(paramLabel = "VERSION", description = "The release, for example v1.36.8.")
          String version) {
    PrintWriter out = spec.commandLine().getOut();
    return reporting(
        () -> {
          ImageBuild.of(sources).add(version, new PrintedProgress(out, new MonotonicTimeSource()));
          out.println("next: ./firedrill images build " + version);
        });
  }

  @Command(
      name = "list",
      description = "Lists the images of all pinned versions: current, stale or absent.")
  int list() {
    PrintWriter out = spec.commandLine().getOut();
    return reporting(
        () -> {
          for (ImageState image : ImageBuild.of(sources).list()) {
            out.printf(
                "%-32s %-8s %5d MB%n",
                image.tag(), image.state(), image.sizeBytes() / BYTES_PER_MEGABYTE);
          }
        });
  }

  private int reporting(Runnable work) {
    try {
      work.run();
      return 0;
    } catch (BuildRefused refused) {
      return printError(refused, USAGE);
    } catch (StepFailed failed) {
      return printError(failed, HARNESS_ERROR);
    } finally {
      spec.commandLine().getOut().flush();
    }
  }

  private int printError(RuntimeException problem, int exitCode) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("firedrill images: " + problem.getMessage());
    err.flush();
    return exitCode;
  }

  @Command(
      name = "add-ons",
      description = "Compiles the engine for network policies and the KMS plugin.")
  int addOns() {
    return reporting(
        () ->
            ImageBuild.of(sources)
                .buildAddOns(
                    new PrintedProgress(spec.commandLine().getOut(), new MonotonicTimeSource())));
  }
}
