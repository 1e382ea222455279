package dev.firedrill.cli.options;

import dev.firedrill.backend.containers.DockerHost;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.EngineRuns;
import dev.firedrill.run.phase.StopSignal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that spread a certification over Docker engines. */
public final class EngineOptions {
  @Option(
      names = "--docker-host",
      paramLabel = "ADDRESS",
      description =
          "Runs objectives on this engine, for example ssh://ci@build-1. Repeat it for more engines.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "With --docker-host: the image of Firedrill on the engines.")
  private @Nullable String image;

  /**
   * The engines; empty without these options.
   *
   * @throws CommandRefused if an option is missing, or an engine is not usable
   */
  public Optional<EngineRuns> runs(StopSignal stop, Consumer<String> progress) {
    if (hosts.isEmpty() != (image == null)) {
      throw new CommandRefused(
          List.of("--docker-host and --image need each other; see docs/certify.md"));
    }
    if (image == null) {
      return Optional.empty();
    }
    SortedMap<String, EngineRuns.Docker> engines = new TreeMap<>();
    hosts.forEach(host -> engines.put(host, new DockerHost(host)::run));
    EngineRuns runs = new EngineRuns(engines, image, new MonotonicTimeSource(), stop, progress);
    runs.require();
    return Optional.of(runs);
  }
}
