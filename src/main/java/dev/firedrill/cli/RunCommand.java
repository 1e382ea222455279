package dev.firedrill.cli;

import dev.firedrill.cli.eks.EksScenarioRun;
import dev.firedrill.cli.options.OptionValue;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.RunOptions;
import dev.firedrill.model.Seed;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.Run;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.run.RunResult;
import dev.firedrill.run.RunSummary;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.run.suite.Suite;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.VersionChoice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code firedrill run}: runs a scenario. */
@Command(
    name = "run",
    description = "Runs a scenario. Exit code: PASS 0, FAIL 1, INCONCLUSIVE 2, HARNESS_ERROR 70.",
    mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {

  private final ProjectFiles home;
  private final Backends backends;
  private final StopSignal stop;

  @Spec private CommandSpec spec;
  @Mixin private Output output = new Output();

  @Mixin private RunOptions options = new RunOptions();

  @Mixin private BackupOptions backups = new BackupOptions();

  @Parameters(
      paramLabel = "SCENARIO",
      description = "The name of a scenario, or the path of a YAML file.")
  private String scenario = "";

  @Option(
      names = "--from",
      paramLabel = "VERSION",
      description = "The Kubernetes version at the start, in place of the one in the scenario.")
  private @Nullable String from;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "The target version of an upgrade, in place of the one in the scenario.")
  private @Nullable String to;

  @Option(
      names = "--drains",
      paramLabel = "every-minor",
      description =
          "Upgrades over several minor versions drain the nodes in each of them, not only when"
              + " their kubelets would be too old.")
  private @Nullable String drains;

  @Option(names = "--faults", description = "Injects random faults. The seed determines them.")
  private boolean faults;

  @Option(
      names = "--dry-run",
      description = "Prints every step and its changes, and starts nothing.")
  private boolean dryRun;

  @Option(
      names = "--hold",
      description =
          "Keeps the machines after the run. kubectl and etcdctl can use a simulated"
              + " cluster until Ctrl-C.")
  private boolean hold;

  @Option(
      names = "--resume",
      paramLabel = "RUN_DIR",
      arity = "0..1",
      fallbackValue = "",
      description = "Resumes a killed run: the one in RUN_DIR, or the newest of this scenario.")
  private @Nullable Path resume;

  @Option(
      names = "--without-disasters",
      description = "Leaves out the \"disasters\" of the scenario, as --hold and --resume do.")
  private boolean withoutDisasters;

  RunCommand(ProjectFiles home, Backends backends, StopSignal stop) {
    this.home = home;
    this.backends = backends;
    this.stop = stop;
  }

  private List<String> advice = List.of();

  @Override
  public Integer call() {
    EksScenarioRun eks = new EksScenarioRun(home, options, output);
    if (eks.isFor(scenario)) {
      return eks.call(scenario, spec.commandLine().getParseResult());
    }
    backups.location().check();
    Consumer<Path> signer = options.signer();
    Backend named = options.backend(backends);
    Backend chosen = faults ? named.withFaults() : named;
    RunPrerequisites preparation = new RunPrerequisites(home, chosen, versions(chosen.releases()));
    if (dryRun) {
      Scenario read = preparation.read(scenario);
      new ScenarioAdvice(read).lines().forEach(output::progress);
      new DryRun(RunFactory.plan(read, chosen, new Seed(0)), options.reports(home), output).print();
      return ExitCode.OK;
    }
    RunFactory runs = new RunFactory(home, chosen, backups.location(), stop, output::progress);
    Path below = options.reports(home);
    Scenario main = resume == null ? preparation.ready(scenario) : preparation.resumable(scenario);
    if (resume == null) {
      advice = new ScenarioAdvice(main).lines();
      advice.forEach(output::progress);
      announce(main);
    }
    List<Scenario> all = new ArrayList<>(List.of(main));
    if (resume == null && !hold && !withoutDisasters) {
      all.addAll(preparation.disasters(main));
    }
    if (all.size() > 1) {
      Seed seed =
          options
              .seed()
              .or(main::seed)
              .orElseGet(() -> new Seed(chosen.clock().now().getEpochSecond()));
      return output.end(
          Suite.run(
              all,
              each -> {
                output.progress(
                    "run %d of %d: %s".formatted(all.indexOf(each) + 1, all.size(), each.name()));
                RunResult one = runs.fresh(each, Optional.of(seed), below).run(false);
                signer.accept(one.folder().path());
                return one;
              },
              stop));
    }
    Run run =
        resume == null
            ? runs.fresh(main, options.seed(), below)
            : runs.resumed(main, below, resume);
    RunResult result = run.run(hold);
    signer.accept(result.folder().path());
    int exitCode = output.end(RunSummary.of(result));
    // The first lines are far away by now.
    advice.forEach(output::progress);
    if (hold) {
      run.hold(output::progress);
    }
    return exitCode;
  }

  /** An upgrade over several minor versions has more steps than its file. */
  private void announce(Scenario ready) {
    if (ready.expectations().version().minorsAhead(ready.version()) > 1) {
      List<String> through =
          ready.steps().stream()
              .filter(step -> step.definition().purpose() == StepPurpose.CLUSTER_UPGRADE)
              .map(step -> step.written().get("to"))
              .toList();
      output.progress(
          "the upgrade goes through %s; --dry-run shows all steps"
              .formatted(String.join(", ", through)));
    }
  }

  private VersionChoice versions(List<Version> releases) {
    if (drains != null && !drains.equals("every-minor")) {
      throw new CommandRefused(
          List.of(
              "--drains: expected \"every-minor\", found \"%s\"; without the option, nodes are drained only when their kubelets would be too old"
                  .formatted(drains)));
    }
    return new VersionChoice(
        version("--from", from, releases), version("--to", to, releases), drains != null);
  }

  private static @Nullable Version version(
      String option, @Nullable String text, List<Version> releases) {
    if (text == null) {
      return null;
    }
    Version version = OptionValue.version(option, text, releases);
    if (Releases.known().find(version).isEmpty()) {
      throw new CommandRefused(List.of(option + ": " + Releases.known().unknown(version)));
    }
    return version;
  }
}
