package dev.firedrill.cli;

import dev.firedrill.cli.options.Output;
import dev.firedrill.compare.Comparison;
import dev.firedrill.compare.ComparisonRuns;
import dev.firedrill.run.CommandOutcome;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.DisplayText;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.WritableFolder;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.verdict.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill compare}: writes the comparison of the distributions. */
@Command(
    name = "compare",
    description =
        "Runs the upgrade and the recoveries on simulated clusters, and writes the comparison of kubeadm, EKS, k3s and RKE2.",
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {

  private final ProjectFiles home;
  private final StopSignal stop;

  @Mixin private Output output = new Output();

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder of the runs (default: reports/).")
  private Path reports;

  @Option(
      names = "--page",
      paramLabel = "FILE",
      description = "The file to write (default: docs/comparison.md).")
  private Path page;

  @Option(names = "--saved", description = "Starts no runs, and uses only saved ones.")
  private boolean saved;

  CompareCommand(ProjectFiles home, StopSignal stop) {
    this.home = home;
    this.stop = stop;
    this.reports = home.reports();
    this.page = reports.resolveSibling("docs/comparison.md");
  }

  @Override
  public Integer call() throws IOException {
    if (Files.isDirectory(page)) {
      throw new CommandRefused(
          List.of("--page: expected a file, but %s is a folder; add a file name".formatted(page)));
    }
    Path folder = page.toAbsolutePath().getParent();
    WritableFolder.require("--page", folder);
    if (!saved) {
      stop.enable();
      new ComparisonRuns(home, stop, output::progress).run(reports);
    }
    if (stop.requested()) {
      throw new CommandRefused(
          List.of("stopped on request; " + page + " was not changed"), ExitCode.INCONCLUSIVE);
    }
    Comparison comparison = new Comparison(home, reports);
    Files.createDirectories(folder);
    Files.writeString(page, comparison.text());
    return output.end(new CompareResult(comparison.outcome(), DisplayText.path(page).toString()));
  }

  /** The result of the command. */
  record CompareResult(Outcome verdict, String page) implements CommandOutcome {
    @Override
    public int exitCode() {
      return verdict.exitCode();
    }

    @Override
    public List<String> lines() {
      return List.of(
          "verdict    "
              + verdict
              + (verdict == Outcome.PASS
                  ? ""
                  : "; the page shows which runs are missing or did not pass"),
          "page       " + page);
    }
  }
}
