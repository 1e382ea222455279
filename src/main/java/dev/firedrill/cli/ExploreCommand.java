package dev.firedrill.cli;

import dev.firedrill.cli.options.JobOptions;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.TraceOptions;
import dev.firedrill.explore.Exploration;
import dev.firedrill.explore.ExplorationPace;
import dev.firedrill.explore.FaultShrinking;
import dev.firedrill.explore.RegressionScenario;
import dev.firedrill.explore.ReplayCommandLine;
import dev.firedrill.explore.SeedRange;
import dev.firedrill.explore.SeedResult;
import dev.firedrill.explore.SeedRuns;
import dev.firedrill.explore.SeedTrace;
import dev.firedrill.explore.TraceFile;
import dev.firedrill.explore.TraceOrigin;
import dev.firedrill.model.Seed;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.WritableFolder;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code firedrill explore}: one simulated run for each seed, on all processors. */
@Command(
    name = "explore",
    description =
        "Runs a scenario in the simulator, once for each seed. The exit code is 0 if"
            + " every seed has the expected verdict.",
    mixinStandardHelpOptions = true)
final class ExploreCommand implements Callable<Integer> {

  /** The time limit for each seed. */
  private static final Duration SHRINKING = Duration.ofSeconds(60);

  private final ProjectFiles home;
  private final Backends backends;
  private final StopSignal stop;

  @Mixin private Output output = new Output();
  @Mixin private TraceOptions traces = new TraceOptions();
  @Mixin private JobOptions job = new JobOptions();

  @Parameters(
      paramLabel = "SCENARIO",
      description = "The name of a scenario, or the path of a YAML file.")
  private String scenario = "";

  @Option(
      names = "--seeds",
      paramLabel = "A..B",
      required = true,
      description = "The first and the last seed, for example 1..200.")
  private String seeds = "";

  @Option(names = "--faults", description = "Injects random faults. The seed determines them.")
  private boolean faults;

  @Option(
      names = "--shrink",
      paramLabel = "N",
      description =
          "For the first N seeds with an unexpected verdict, writes a scenario file"
              + " with as few faults as possible (default: 3).")
  private int shrink = 3;

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder for these files (default: reports/explored).")
  private @Nullable Path reports;

  ExploreCommand(ProjectFiles home, Backends backends, StopSignal stop) {
    this.home = home;
    this.backends = backends;
    this.stop = stop;
  }

  @Override
  public Integer call() {
    Backend named = backends.named("simulated");
    Backend backend = faults ? named.withFaults() : named;
    Scenario ready = ready(backend);
    if (job.part().isPresent()) {
      // A signal ends a pod at once, with a code that makes the Job repeat its part.
      new Exploration(
              SeedRange.parse(seeds),
              job.part().get(),
              new SeedRuns(ready, backend)::run,
              result -> output.line(SeedTrace.of(result).line()),
              stop)
          .run(1);
      return ExitCode.OK;
    }
    WritableFolder.require("--reports", folder());
    stop.enable();
    ExplorationSummary summary =
        explore(ready, backend, Runtime.getRuntime().availableProcessors());
    return output.end(summary);
  }

  /** Returns the first unexpected seeds, with as few faults as possible. */
  private List<RegressionScenario> reduced(
      Scenario ready, Backend backend, List<SeedResult> results) {
    SeedRuns runs = new SeedRuns(ready, backend);
    return results.stream()
        .filter(result -> !result.expected() && !result.schedule().faults().isEmpty())
        .limit(shrink)
        .takeWhile(result -> !stop.requested())
        .map(result -> reduced(runs, result, backend.clock()))
        .map(result -> RegressionScenario.of(ready, result, folder()))
        .toList();
  }

  private Path folder() {
    return reports == null ? home.reports().resolve("explored") : reports;
  }

  private SeedResult reduced(SeedRuns runs, SeedResult result, TimeSource clock) {
    output.progress("reducing the faults of seed " + result.seed());
    Instant until = clock.now().plus(SHRINKING);
    return new FaultShrinking(
            schedule -> runs.run(schedule, stop),
            () -> stop.requested() || clock.now().isAfter(until))
        .shrink(result);
  }

  private ExplorationSummary explore(Scenario ready, Backend backend, int threads) {
    SeedRange range = SeedRange.parse(seeds);
    TraceOrigin origin = TraceOrigin.here(ready, faults, home);
    TraceOptions.Files files = traces.files(origin);
    Optional<TraceFile> kept = files.kept();
    Map<Long, SeedTrace> before = new TreeMap<>();
    kept.ifPresent(file -> file.in(range).forEach(trace -> before.put(trace.seed(), trace)));
    TimeSource clock = backend.clock();
    ReplayCommandLine replay = new ReplayCommandLine(scenario, faults);
    ExplorationProgress lines = new ExplorationProgress(replay, range, clock, output::progress);
    for (SeedTrace trace :
        before.size() < range.size() ? fromJob(ready, backend, range) : List.<SeedTrace>of()) {
      if (before.putIfAbsent(trace.seed(), trace) == null) {
        kept.ifPresent(file -> file.add(trace));
      }
    }
    before.values().stream().filter(SeedTrace::isNotable).forEach(lines::earlierResult);
    Instant began = clock.now();
    List<SeedResult> results =
        new Exploration(
                range,
                seed -> !before.containsKey(seed),
                new SeedRuns(ready, backend)::run,
                result -> {
                  kept.ifPresent(file -> file.add(SeedTrace.of(result)));
                  lines.ended(result);
                },
                stop)
            .run(threads);
    Duration simulated =
        results.stream().map(SeedResult::simulated).reduce(Duration.ZERO, Duration::plus);
    ExplorationPace pace =
        new ExplorationPace(results.size(), simulated, Duration.between(began, clock.now()));
    return ExplorationSummary.of(
        ready.name(),
        range,
        results,
        List.copyOf(before.values()),
        reduced(ready, backend, results),
        files.others(),
        replay,
        pace,
        threads);
  }

  /** Returns the scenario, if the scenario and the seeds are valid. */
  private Scenario ready(Backend backend) {
    List<String> problems = new ArrayList<>(SeedRange.problems(seeds));
    try {
      Scenario ready = new RunPrerequisites(home, backend).ready(scenario);
      if (problems.isEmpty()) {
        return ready;
      }
    } catch (CommandRefused refused) {
      if (problems.isEmpty()) {
        throw refused;
      }
      problems.addAll(refused.reasons());
    }
    throw new CommandRefused(problems);
  }

  /**
   * Leaves out the first unexpected seeds: they run here again, for their findings and to reduce
   * their faults.
   */
  private List<SeedTrace> fromJob(Scenario ready, Backend backend, SeedRange range) {
    List<SeedTrace> results =
        new ArrayList<>(
            job.run(
                ready,
                List.of("explore", "--seeds=" + range, "--faults=" + faults),
                range.size(),
                SeedTrace::in,
                stop,
                output::progress));
    results.sort(Comparator.comparingLong(SeedTrace::seed));
    if (!results.isEmpty()) {
      SeedTrace first = results.get(0);
      if (!first.equals(
          SeedTrace.of(
              new SeedRuns(ready, backend).run(new Seed(first.seed()), new StopSignal())))) {
        throw new CommandRefused(
            List.of(
                "--image: seed %d has another trace in the Job than here. Next: build the image from this version of Firedrill"
                    .formatted(first.seed())),
            ExitCode.INCONCLUSIVE);
      }
    }
    results.removeAll(results.stream().filter(trace -> !trace.expected()).limit(shrink).toList());
    return results;
  }
}
