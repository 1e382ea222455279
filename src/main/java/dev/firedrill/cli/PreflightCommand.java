package dev.firedrill.cli;

import dev.firedrill.cli.options.InventoryOption;
import dev.firedrill.cli.options.OptionValue;
import dev.firedrill.cli.options.Output;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Attempt;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.upgrade.Preflight;
import dev.firedrill.run.cluster.ClusterBackups;
import dev.firedrill.run.cluster.InventoryCluster;
import dev.firedrill.run.cluster.OperationResult;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill preflight}: checks the requirements of an upgrade. Changes nothing. */
@Command(
    name = "preflight",
    description = {
      "Checks all requirements for an upgrade of an existing cluster. Changes nothing.",
      "Exit code: 0 if all requirements are met, 1 if one is not met, 2 if the"
          + " result is unknown."
    },
    mixinStandardHelpOptions = true)
final class PreflightCommand implements Callable<Integer> {

  @Mixin private Output output = new Output();

  @Mixin private BackupOptions backups = new BackupOptions();

  @Mixin private InventoryOption inventory = new InventoryOption();

  @Mixin private UpgradeCommand.Losses losses = new UpgradeCommand.Losses();

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      required = true,
      description = "The target version, for example v1.30.4.")
  private String to = "";

  @Option(
      names = "--backup-within",
      paramLabel = "TIME",
      description =
          "The maximum age of the newest verified backup, for example 24h (default:"
              + " not checked).")
  private @Nullable String backupWithin;

  @Override
  public Integer call() {
    Version version = OptionValue.version("--to", to);
    Duration within =
        backupWithin == null
            ? Preflight.ANY_BACKUP
            : OptionValue.length("--backup-within", backupWithin);
    backups.location().check();
    try (InventoryCluster operated = inventory.open()) {
      operated.requireOwnRelease(version);
      OperationResult result = preflight(operated, version, within);
      operated.requireAllNodes(result.done());
      return output.end(result);
    }
  }

  /**
   * Without the option {@code --backup-store}, only the scheduled backups of the control plane
   * nodes count.
   */
  private OperationResult preflight(InventoryCluster operated, Version version, Duration within) {
    String what = "preflight of " + version;
    Function<OperationContext, Attempt> preflight =
        context ->
            Attempt.at(
                new Preflight(version, version, within, losses.drains(), losses.settings()),
                context);
    return backups.location().isGiven()
        ? operated.result(
            what,
            new ClusterBackups(backups.location(), operated.name()).newestOrEmpty(),
            preflight)
        : operated.result(what, preflight);
  }
}
