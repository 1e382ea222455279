package dev.firedrill.backend.ssh;

import dev.firedrill.model.Component;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.model.Version;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.ports.ReleaseSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Releases in a folder of this machine, with one subfolder for each version. A subfolder has the
 * published programs, and {@code images/*.tar} with the container images. Machines use the folder
 * of their architecture below it if there is one, for example {@code arm64}. Replaces the programs
 * without a package manager.
 */
final class SshReleases implements ReleaseSource {

  private static final Duration IMPORT_LIMIT = Duration.ofMinutes(15);

  private static final String IMAGES = "images";
  private static final String NOT_HELD = "install ";

  private final @Nullable Path folder;
  private final List<Machine> machines;
  private final Function<NodeName, SshShell> shells;
  private final Installation installation;
  private final Map<Path, Program> programs = new ConcurrentHashMap<>();
  private final Map<Path, Set<String>> images = new ConcurrentHashMap<>();

  /** A program of a release. Go stores the version in it as text. */
  private record Program(String sha256, boolean hasVersion) {}

  SshReleases(
      @Nullable Path folder,
      List<Machine> machines,
      Function<NodeName, SshShell> shells,
      Installation installation) {
    this.folder = folder;
    this.machines = List.copyOf(machines);
    this.shells = shells;
    this.installation = installation;
  }

  @Override
  public boolean has(Version version) {
    return missing(version).isEmpty();
  }

  @Override
  public List<String> missing(Version version) {
    if (folder == null) {
      return List.of(
          "the inventory has no folder of releases; set \"releases\" to a folder, or to \"packages\"");
    }
    return machines.stream()
        .flatMap(machine -> missing(machine, version).stream())
        .distinct()
        .toList();
  }

  /** Other preflight checks report an unreachable node. */
  private List<String> missing(Machine machine, Version version) {
    try {
      SshShell shell = shells.apply(machine.name());
      List<String> missing = missingFiles(version, Architecture.of(shell));
      updatedByApt(shell).ifPresent(missing::add);
      missing.addAll(notReplaceable(shell));
      if (machine.role() == NodeRole.CONTROL_PLANE) {
        installation.tools().stream()
            .filter(tool -> shell.find(tool).isEmpty())
            .forEach(
                tool ->
                    missing.add(
                        "node %s: install %s, which Firedrill needs for the datastore"
                            .formatted(machine.name(), tool)));
      }
      return missing;
    } catch (NodeUnreachable e) {
      return List.of();
    }
  }

  private List<String> notReplaceable(SshShell shell) {
    List<String> problems = new ArrayList<>();
    for (Component program : installation.programs()) {
      String path = installation.path(shell, program);
      String place = path.replaceFirst("/[^/]*$", "/");
      if (!shell.run(Command.of("test", "-w", place)).succeeded()) {
        problems.add(place + " is not writable; mount it read-write");
      } else if (shell.run(Command.of("head", "-c", "2", path)).stdout().equals("#!")) {
        problems.add(
            path
                + " is a script, which the upgrade would replace; put the program in its place, and its settings into the service");
      }
    }
    return problems.stream().map(each -> "node " + shell.node() + ": " + each).toList();
  }

  /** The packages that apt can update at any time, and so replace the programs of the release. */
  private Optional<String> updatedByApt(SshShell shell) {
    List<String> packages =
        shell
            .run(Command.of(states()))
            .stdout()
            .lines()
            .filter(line -> line.startsWith(NOT_HELD))
            .map(line -> line.substring(NOT_HELD.length()))
            .toList();
    return packages.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "node %s: apt can replace the programs of the release; run \"apt-mark hold %s\" on the node, or set \"releases: packages\" in the inventory"
                .formatted(shell.node(), String.join(" ", packages)));
  }

  /** Prints {@code install kubelet}, or {@code hold kubelet}, for each installed package. */
  private List<String> states() {
    return Stream.concat(
            Stream.of("dpkg-query", "--show", "--showformat", "${db:Status-Want} ${Package}\\n"),
            installation.programs().stream().map(Component::value))
        .toList();
  }

  /** The files that this folder lacks for the release, with their paths. */
  private List<String> missingFiles(Version version, Optional<Architecture> wanted) {
    Path release = folder(version, wanted);
    List<String> missing = new ArrayList<>();
    for (Component name : installation.programs()) {
      Path program = release.resolve(name.value());
      if (!Files.isRegularFile(program)) {
        missing.add("no program " + program);
      } else if (!read(program, version).hasVersion()) {
        missing.add(
            "%s does not contain the version %s; replace it with the program of this release"
                .formatted(program, version));
      } else if (wanted.isPresent()) {
        Architecture.of(program)
            .filter(built -> built != wanted.get())
            .ifPresent(
                built ->
                    missing.add(
                        "%s is for %s, but a node has %s; put its release into %s/%3$s"
                            .formatted(
                                program, built, wanted.get(), folder(version, Optional.empty()))));
      }
    }
    List<Path> archives = ImageArchive.in(release.resolve(IMAGES));
    if (installation.needsImages() && archives.isEmpty()) {
      missing.add("no archive of container images " + release.resolve(IMAGES) + "/*.tar");
    }
    if (archives.isEmpty()) {
      ImageArchive.in(release)
          .forEach(each -> missing.add("move %s into %s".formatted(each, release.resolve(IMAGES))));
    }
    archives.forEach(archive -> problem(archive).ifPresent(missing::add));
    return missing;
  }

  private Optional<String> problem(Path archive) {
    if (!archive.toString().endsWith(".tar")) {
      return Optional.of(archive + " is compressed; decompress it, and remove this file");
    }
    try {
      names(archive);
      return Optional.empty();
    } catch (UncheckedIOException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void loadImages(NodeName node, Version version) {
    SshShell shell = shells.apply(node);
    Optional<String> kept = installation.imageFolder(shell);
    for (Path archive : ImageArchive.in(release(shell, version).resolve(IMAGES))) {
      // If this command fails, its output has no images, and the import below reports the cause.
      CommandResult there = shell.run(images(shell, "list", "-q"));
      if (!there.stdout().lines().collect(Collectors.toSet()).containsAll(names(archive))) {
        load(shell, archive);
      }
      kept.map(place -> "%s/firedrill-%s-%s".formatted(place, version, archive.getFileName()))
          .filter(copy -> !shell.run(Command.of("test", "-f", copy)).succeeded())
          .ifPresent(copy -> shell.upload(archive, copy, "0644"));
    }
  }

  /** Streams the archive into containerd. */
  private void load(SshShell shell, Path archive) {
    Command load = images(shell, "import", "-").within(IMPORT_LIMIT);
    try (InputStream content = Files.newInputStream(archive)) {
      CommandResult loaded = shell.run(load, content);
      if (!loaded.succeeded()) {
        throw FileNotAccessible.writing(
            shell.node(),
            "with the container images of " + archive,
            new IOException("exit code " + loaded.exitCode() + ": " + loaded.tail()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + archive + " on this machine", e);
    }
  }

  @Override
  public void install(NodeName node, Component program, Version version) {
    SshShell shell = shells.apply(node);
    Path file = release(shell, version).resolve(program.value());
    String path = installation.path(shell, program);
    String installed = shell.run(Command.of("sha256sum", "--", path)).stdout();
    if (!installed.startsWith(read(file, version).sha256() + " ")) {
      shell.upload(file, path, "0755");
    }
  }

  private Command images(SshShell shell, String verb, String argument) {
    List<String> line = new ArrayList<>(installation.ctr(shell));
    line.addAll(List.of("--namespace", "k8s.io", "images", verb, argument));
    return Command.of(line);
  }

  private Path folder(Version version, Optional<Architecture> architecture) {
    Path release =
        Objects.requireNonNull(folder, "the inventory has no folder of releases")
            .resolve(version.toString());
    return architecture
        .map(name -> release.resolve(name.toString()))
        .filter(Files::isDirectory)
        .orElse(release);
  }

  private Path release(SshShell shell, Version version) {
    Optional<Architecture> architecture = Architecture.of(shell);
    List<String> missing = missingFiles(version, architecture);
    if (!missing.isEmpty()) {
      throw new IllegalStateException(
          "release %s is not available: %s".formatted(version, String.join("; ", missing)));
    }
    return folder(version, architecture);
  }

  private Set<String> names(Path archive) {
    return images.computeIfAbsent(
        archive,
        file -> {
          try {
            return ImageArchive.names(file);
          } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
          }
        });
  }

  private Program read(Path program, Version version) {
    return programs.computeIfAbsent(
        program,
        file -> {
          try {
            byte[] content = Files.readAllBytes(file);
            return new Program(
                Sha256.hex(content),
                new String(content, StandardCharsets.ISO_8859_1).contains(version.toString()));
          } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + " on this machine", e);
          }
        });
  }
}
