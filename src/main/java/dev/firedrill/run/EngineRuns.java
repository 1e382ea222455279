package dev.firedrill.run;

import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.report.certification.Certification;
import dev.firedrill.report.certification.CertifiedObjective;
import dev.firedrill.report.folder.ReportCopy;
import dev.firedrill.run.phase.StopSignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Spreads the objectives of a certification over engines. Firedrill itself runs in a container on
 * each engine, because the networks of a cluster are reachable only there. A container stays until
 * its report is saved, so a new process continues with it.
 *
 * @param engines the program {@code docker} for the address of each engine
 * @param image an image of Firedrill that all engines have
 */
public record EngineRuns(
    SortedMap<String, Docker> engines,
    String image,
    TimeSource clock,
    StopSignal stop,
    Consumer<String> progress) {
  private static final Duration PERIOD = Duration.ofSeconds(2);

  /** The program {@code docker} for one engine. */
  @FunctionalInterface
  public interface Docker {
    /** Runs it with these arguments. */
    CommandResult run(String... arguments);
  }

  /**
   * Checks the engines.
   *
   * @throws CommandRefused with each engine that does not answer or lacks the image
   */
  public void require() {
    List<String> problems = new ArrayList<>();
    engines.forEach(
        (address, docker) -> {
          CommandResult found = docker.run("image", "inspect", "--format={{.Id}}", image);
          if (!found.succeeded()) {
            problems.add(
                "--docker-host %s: expected an engine with the image %s, observed: %s. Next: start the engine, and pull or load the image"
                    .formatted(address, image, found.stdout()));
          }
        });
    if (!problems.isEmpty()) {
      throw new CommandRefused(problems, ExitCode.INCONCLUSIVE);
    }
  }

  /**
   * Runs the objectives without a result, one at a time on each engine.
   *
   * @param folder the folder of the certification; the run folders are copied to the same reports
   * @param kept receives the certification after each run
   * @return the certification; results are missing after a request to stop, or if all engines
   *     failed
   */
  public Certification run(
      Certification begun, Path folder, Consumer<Path> signer, Consumer<Certification> kept) {
    Certification soFar = begun;
    Map<String, RecoveryObjective> running = new TreeMap<>();
    for (RecoveryObjective objective : begun.left()) {
      engines.keySet().stream()
          .filter(engine -> !running.containsKey(engine))
          .filter(
              engine ->
                  engines
                      .get(engine)
                      .run("container", "inspect", name(begun, objective))
                      .succeeded())
          .findFirst()
          .ifPresent(engine -> running.put(engine, objective));
    }
    List<String> usable = new ArrayList<>(engines.keySet());
    while (!soFar.isComplete() && !usable.isEmpty() && !stop.requested()) {
      for (String engine : List.copyOf(usable)) {
        RecoveryObjective objective = running.get(engine);
        try {
          if (objective == null) {
            soFar.left().stream()
                .filter(each -> !running.containsValue(each))
                .findFirst()
                .ifPresent(
                    next -> {
                      start(engine, begun, next);
                      running.put(engine, next);
                    });
          } else if (docker(
                  engine,
                  "container",
                  "inspect",
                  "--format={{.State.Running}}",
                  name(begun, objective))
              .endsWith("false")) {
            soFar = soFar.with(fetch(engine, begun, objective, folder, signer));
            kept.accept(soFar);
            running.remove(engine);
            docker(engine, "rm", name(begun, objective));
          }
        } catch (IllegalStateException | UncheckedIOException failed) {
          progress.accept("engine %s gets no more runs: %s".formatted(engine, failed.getMessage()));
          usable.remove(engine);
          running.remove(engine);
        }
      }
      clock.sleep(PERIOD);
    }
    running.forEach(
        (engine, objective) ->
            progress.accept(
                "the container %s continues on %s".formatted(name(begun, objective), engine)));
    return soFar;
  }

  private void start(String engine, Certification begun, RecoveryObjective objective) {
    progress.accept(
        "objective %s on %s: engine %s".formatted(objective.key(), begun.backend(), engine));
    docker(
        engine,
        "run",
        "--detach",
        "--name=" + name(begun, objective),
        "--user=0",
        "--network=host",
        "--pid=host",
        "--volume=/var/run/docker.sock:/var/run/docker.sock",
        image,
        "certify",
        "--backend=" + begun.backend(),
        "--objectives=" + objective.key(),
        "--seed=" + begun.seed().value(),
        "--reports=/reports",
        "--backup-store=/backups");
  }

  private CertifiedObjective fetch(
      String engine,
      Certification begun,
      RecoveryObjective objective,
      Path folder,
      Consumer<Path> signer) {
    String container = name(begun, objective);
    try (TemporaryFolder copy = TemporaryFolder.create()) {
      engines.get(engine).run("cp", container + ":/reports/.", copy.path().toString());
      Optional<CertifiedObjective> result =
          below(copy.path().resolve("certify"))
              .map(Certification::read)
              .flatMap(read -> read.objectives().stream().findFirst());
      if (result.isEmpty()) {
        String log = docker(engine, "logs", "--tail=10", container);
        docker(engine, "rm", container);
        throw new IllegalStateException(
            "objective %s ended without a result:%n%s".formatted(objective.key(), log));
      }
      Optional<Path> run =
          below(copy.path().resolve(objective.scenario()))
              .filter(any -> !result.get().page().isEmpty())
              .map(copy.path()::relativize);
      if (run.isPresent()) {
        Path target =
            Files.createDirectories(
                folder.toAbsolutePath().resolve("../..").normalize().resolve(run.get()));
        docker(engine, "cp", container + ":/reports/" + run.get() + "/.", target.toString());
        signer.accept(target);
        ReportCopy.write(target, folder.resolve(Path.of("runs", begun.backend(), objective.key())));
      }
      progress.accept(
          "objective %s on %s: %s"
              .formatted(objective.key(), begun.backend(), result.get().text()));
      return result.get();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot save the report of " + container, e);
    }
  }

  /** The only report in that folder. Its name starts with a date. */
  private static Optional<Path> below(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return Optional.empty();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> Files.exists(entry.resolve("index.html")))
          .sorted()
          .findFirst();
    }
  }

  private static String name(Certification begun, RecoveryObjective objective) {
    return "firedrill-certify-%d-%s-%s"
        .formatted(begun.startedAt().toEpochMilli(), begun.backend(), objective.key());
  }

  private String docker(String engine, String... arguments) {
    CommandResult result = engines.get(engine).run(arguments);
    if (!result.succeeded()) {
      throw new IllegalStateException(
          "docker %s failed: %s".formatted(arguments[0], result.stdout()));
    }
    return result.stdout();
  }
}
