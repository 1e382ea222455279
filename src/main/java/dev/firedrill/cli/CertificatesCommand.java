package dev.firedrill.cli;

import dev.firedrill.cli.options.Output;
import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.operations.certificates.CertificateReport;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.report.folder.DamagedRunFolder;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.RunId;
import dev.firedrill.run.RunSite;
import dev.firedrill.run.ScratchRun;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.cluster.InventoryCluster;
import dev.firedrill.run.phase.Machines;
import dev.firedrill.scenario.Schedule;
import dev.firedrill.verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code firedrill certificates}: how long each certificate of a cluster is good. */
@Command(
    name = "certificates",
    description = {
      "Lists the certificates and kubeconfig files of all nodes: of your own cluster with"
          + " --inventory, or of a run on a real backend, such as kubeadm, that was started"
          + " with --hold.",
      "Exit code: 0 if all are valid for long enough, 1 if one has expired or expires soon."
    },
    mixinStandardHelpOptions = true)
final class CertificatesCommand implements Callable<Integer> {

  private final Backends backends;

  @Mixin private Output output = new Output();

  @Parameters(
      paramLabel = "RUN_DIR",
      arity = "0..1",
      description =
          "The folder of a run on a real backend that was started with --hold. A simulated"
              + " cluster ends with its run.")
  private @Nullable Path run;

  @Option(
      names = "--inventory",
      paramLabel = "FILE",
      description = "The cluster's inventory, see docs/inventory.md.")
  private @Nullable Path inventory;

  @Option(
      names = "--within-days",
      paramLabel = "DAYS",
      description =
          "A certificate that expires within this many days counts as expiring soon (default:"
              + " ${DEFAULT-VALUE}).")
  private int withinDays = 30;

  @Option(
      names = "--prometheus",
      description = "Prints metrics for the text file collector of the Prometheus node exporter.")
  private boolean prometheus;

  private final List<String> unknown = new ArrayList<>();

  CertificatesCommand(Backends backends) {
    this.backends = backends;
  }

  @Override
  public Integer call() {
    CertificateReport report = report();
    if (report.entries().isEmpty()) {
      throw new CommandRefused(
          List.of("no certificate was found on any node; check the distribution in the inventory"),
          ExitCode.INCONCLUSIVE);
    }
    if (prometheus) {
      report.prometheus().lines().forEach(output::line);
    } else if (output.isJson()) {
      output.json(report);
    } else {
      lines(report);
    }
    if (!unknown.isEmpty()) {
      throw new CommandRefused(
          unknown, report.alerts().isEmpty() ? ExitCode.INCONCLUSIVE : Outcome.FAIL.exitCode());
    }
    return report.alerts().isEmpty() ? ExitCode.OK : Outcome.FAIL.exitCode();
  }

  private CertificateReport report() {
    if (inventory != null && run == null) {
      return ofInventory(inventory);
    }
    if (run != null && inventory == null) {
      return ofRun(run, open(run));
    }
    throw new CommandRefused(
        List.of("expected either --inventory FILE or the folder of a held run"));
  }

  private CertificateReport ofInventory(Path file) {
    try (InventoryCluster operated = InventoryCluster.of(file)) {
      try {
        operated.requireAllNodes(true);
      } catch (CommandRefused silent) {
        unknown.addAll(silent.reasons());
      }
      return report(file, operated.cluster(), operated.distribution());
    }
  }

  /** What cannot be looked at now proves nothing of it. */
  private CertificateReport report(Path source, Cluster cluster, Distribution distribution) {
    try (ScratchRun scratch = new ScratchRun()) {
      OperationContext context = scratch.context(cluster, distribution);
      unknown.addAll(CertificateReport.missing(context));
      return CertificateReport.of(context, Duration.ofDays(withinDays));
    } catch (NodeUnreachable
        | CommandTimedOut
        | FileNotAccessible
        | CommandFailed
        | UnexpectedContent e) {
      throw new CommandRefused(List.of(source + ": " + e.getMessage()), ExitCode.INCONCLUSIVE);
    }
  }

  private static RunFolder open(Path folder) {
    try {
      return RunFolder.open(folder);
    } catch (DamagedRunFolder e) {
      throw new CommandRefused(
          e.problems().stream().map(problem -> folder + ": " + problem).toList());
    }
  }

  private CertificateReport ofRun(Path folder, RunFolder run) {
    RunDescription description = run.description();
    if (description.simulated()) {
      throw new CommandRefused(
          List.of(
              folder
                  + ": the cluster of this run was simulated, and ended with the run. Next: start"
                  + " the run again with --hold and a real backend, for example --backend"
                  + " kubeadm"));
    }
    RunSite site =
        backends
            .named(description.backend())
            .site(
                description.topology(),
                description.expectations().version(),
                new Schedule(description.seed(), List.of()));
    return report(
        folder, attached(folder, site.machines().apply(RunId.of(run))), site.distribution());
  }

  private static Cluster attached(Path folder, Machines machines) {
    try {
      return machines.attach();
    } catch (IllegalStateException e) {
      throw new CommandRefused(
          List.of(folder + ": its cluster cannot be reached: " + e.getMessage()),
          ExitCode.INCONCLUSIVE);
    }
  }

  private void lines(CertificateReport report) {
    report.table().forEach(output::line);
    output.line(
        "%d certificates, %d of them end within %d days"
            .formatted(report.entries().size(), report.alerts().size(), withinDays));
  }
}
