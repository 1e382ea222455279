package dev.firedrill.cli;

import dev.firedrill.backend.remote.RunClaims;
import dev.firedrill.cli.options.InventoryOption;
import dev.firedrill.cli.options.OptionValue;
import dev.firedrill.cli.options.Output;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.model.Seed;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Attempt;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.upgrade.Preflight;
import dev.firedrill.operations.upgrade.RevertedSettings;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.Run;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.RunSummary;
import dev.firedrill.run.cluster.InventoryCluster;
import dev.firedrill.run.cluster.OperationResult;
import dev.firedrill.run.cluster.SshBackend;
import dev.firedrill.run.cluster.UpgradeLock;
import dev.firedrill.run.cluster.UpgradeRunbook;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill upgrade}: upgrades a real cluster with the steps of the scenarios. */
@Command(
    name = "upgrade",
    description = {
      "Upgrades an existing cluster: preflight, backups, every control plane node,"
          + " then every kubelet, one node at a time. Without --yes, prints every step and"
          + " its changes, and starts nothing.",
      "Firedrill observes the cluster during the upgrade. Exit code: PASS 0, FAIL 1,"
          + " INCONCLUSIVE 2."
    },
    mixinStandardHelpOptions = true)
final class UpgradeCommand implements Callable<Integer> {

  private final ProjectFiles home;
  private final StopSignal stop;

  @Mixin private Output output = new Output();

  @Mixin private BackupOptions backups = new BackupOptions();

  @Mixin private InventoryOption inventory = new InventoryOption();

  @Mixin private Losses losses = new Losses();

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "The target version, for example v1.30.4.")
  private @Nullable String to;

  @Option(
      names = "--runbook",
      paramLabel = "FILE",
      description = {
        "Runs the steps of this scenario file, for example the runbook of \"rehearse\".",
        "The versions are in the file."
      })
  private @Nullable Path runbook;

  @Option(
      names = "--workers-only",
      description =
          "Upgrades only the worker nodes. The control plane nodes must have the version.")
  private boolean workersOnly;

  @Option(names = "--yes", description = "Runs the steps.")
  private boolean yes;

  @Option(
      names = "--resume",
      paramLabel = "RUN_DIR",
      arity = "0..1",
      fallbackValue = "",
      description = "Resumes a killed upgrade: the one in RUN_DIR, or the newest of this cluster.")
  private @Nullable Path resume;

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder for reports (default: reports/).")
  private @Nullable Path reports;

  /** The losses that an upgrade may cause. */
  static final class Losses {

    @Option(
        names = "--force-drain",
        description = {
          "Also drains pods without a controller, as \"kubectl drain --force\".",
          "Nothing creates these pods again."
        })
    private boolean force;

    @Option(
        names = "--delete-emptydir-data",
        description = "Also drains pods with emptyDir volumes. Their data is lost.")
    private boolean deleteEmptyDirData;

    @Option(
        names = "--revert-settings",
        description = "Permits the loss of flags, volumes and changes of roles.")
    private boolean revertSettings;

    RevertedSettings settings() {
      return revertSettings ? RevertedSettings.PERMITTED : RevertedSettings.REFUSED;
    }

    DrainOptions drains() {
      return new DrainOptions(force, deleteEmptyDirData);
    }
  }

  UpgradeCommand(ProjectFiles home, StopSignal stop) {
    this.home = home;
    this.stop = stop;
  }

  @Override
  public Integer call() {
    Optional<Version> wanted =
        Optional.ofNullable(to).map(text -> OptionValue.version("--to", text));
    requireOneSource();
    backups.location().check();
    try (InventoryCluster operated = inventory.open()) {
      SshBackend backend = new SshBackend(operated);
      UpgradeRunbook steps =
          new UpgradeRunbook(
              home, operated.distribution().name(), operated.cluster().topology(), losses.drains());
      if (resume != null || yes) {
        new UpgradeLock(RunClaims.ofThisUser()).take(operated.name(), operated.machineIds());
      }
      if (resume != null) {
        return carryOut(resumed(resume, steps, wanted, backend));
      }
      Scenario scenario = fresh(operated, steps, wanted);
      if (yes) {
        // A run first waits for a healthy cluster. This names the problems of another one sooner.
        Operation checks = checksBefore(scenario);
        OperationResult checked =
            operated.result("preflight", context -> Attempt.at(checks, context));
        if (!checked.done()) {
          return output.end(checked);
        }
        return carryOut(runs(backend).fresh(scenario, Optional.empty(), below()));
      }
      new DryRun(RunFactory.plan(scenario, backend, new Seed(0)), below(), output).print();
      Upgrade upgrade = operated.distribution().upgrade();
      if (upgrade.nodePrograms().contains(upgrade.installer())) {
        output.progress(
            "the program %s is the installer, the control plane, the kubelet and kubectl; each restart is a restart of its service"
                .formatted(upgrade.installer().value()));
      }
      if (!workersOnly && scenario.topology().controlPlanes().size() < 3) {
        output.progress(
            "warning: with fewer than three control plane nodes, the API can be unavailable for minutes; pods keep running");
      }
      output.progress("to run these steps, add --yes");
      output.progress("this plan checks nothing; \"firedrill preflight\" shows what would stop it");
      return ExitCode.OK;
    }
  }

  private Operation checksBefore(Scenario scenario) {
    RevertedSettings rule = workersOnly ? RevertedSettings.PERMITTED : losses.settings();
    return scenario.steps().stream()
        .findFirst()
        .<Operation>map(
            step ->
                step.operation() instanceof Preflight first
                        && first.backupWithin().equals(Preflight.ANY_BACKUP)
                    ? first.with(rule)
                    : rule)
        .orElse(rule);
  }

  private void requireOneSource() {
    if (workersOnly && runbook != null) {
      throw new CommandRefused(List.of("--workers-only: a runbook names its nodes itself"));
    }
    if (resume != null && runbook != null) {
      throw new CommandRefused(
          List.of("--runbook: an upgrade that is resumed continues with its own runbook"));
    }
    if (resume != null && !losses.drains().equals(DrainOptions.NONE)) {
      throw new CommandRefused(
          List.of(
              "--resume: an upgrade that is resumed keeps its drain options. To change them, start"
                  + " the upgrade again with --yes instead of --resume"));
    }
    if (to != null && runbook != null) {
      throw new CommandRefused(
          List.of("--to: the target version is in the runbook, see \"to\" in " + runbook));
    }
    if (to == null && runbook == null && resume == null) {
      throw new CommandRefused(
          List.of(
              "--to: expected the target version, for example v1.30.4,"
                  + " or a rehearsed runbook with --runbook"));
    }
  }

  /** Keeps the machines, because Firedrill did not create them. */
  private int carryOut(Run run) {
    return output.end(RunSummary.of(run.run(true)));
  }

  private Scenario fresh(
      InventoryCluster operated, UpgradeRunbook steps, Optional<Version> wanted) {
    Version present = operated.oldestApiServer();
    operated.requireAllNodes(true);
    wanted.ifPresent(operated::requireOwnRelease);
    BiFunction<Version, Version, Scenario> standard = workersOnly ? steps::ofWorkers : steps::of;
    Scenario scenario =
        runbook == null
            ? standard.apply(present, wanted.orElseThrow())
            : steps.rehearsed(runbook, present);
    Version target = scenario.expectations().version();
    operated.requireOwnRelease(target);
    List<String> missing = operated.cluster().releases().missing(target);
    if (!missing.isEmpty()) {
      throw new CommandRefused(
          missing.stream().map(each -> "release %s: %s".formatted(target, each)).toList(),
          ExitCode.INCONCLUSIVE);
    }
    return scenario;
  }

  private Run resumed(
      Path chosen, UpgradeRunbook steps, Optional<Version> wanted, SshBackend backend) {
    String name = backend.topology().name();
    Path folder =
        chosen.toString().isEmpty()
            ? RunFolder.newestUnfinished(below(), name, backend.name())
                .orElseThrow(
                    () ->
                        new CommandRefused(
                            List.of(
                                "--resume: no unfinished upgrade of cluster %s below %s"
                                    .formatted(name, below()))))
            : chosen;
    Scenario scenario = steps.read(folder.resolve("scenario.yaml"));
    Version begun = scenario.expectations().version();
    if (wanted.filter(version -> !version.equals(begun)).isPresent()) {
      throw new CommandRefused(
          List.of(
              "--resume: %s is an upgrade to %s, not to %s"
                  .formatted(folder, begun, wanted.orElseThrow())));
    }
    return runs(backend).resumed(scenario, below(), folder);
  }

  private RunFactory runs(SshBackend backend) {
    return new RunFactory(home, backend, backups.location(), stop, output::progress);
  }

  private Path below() {
    return reports == null ? home.reports() : reports;
  }
}
