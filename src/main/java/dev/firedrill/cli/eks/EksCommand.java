package dev.firedrill.cli.eks;

import dev.firedrill.cli.options.Output;
import dev.firedrill.eks.AwsClients;
import dev.firedrill.eks.ClusterCreation;
import dev.firedrill.eks.ClusterFile;
import dev.firedrill.eks.EksCluster;
import dev.firedrill.eks.EksStep;
import dev.firedrill.eks.EksStep.Options;
import dev.firedrill.eks.EksUpgrade;
import dev.firedrill.eks.run.EksRun;
import dev.firedrill.eks.run.EksRunbook;
import dev.firedrill.model.Seed;
import dev.firedrill.model.Version;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code firedrill eks}: the operations on an EKS cluster of your own. */
@Command(
    name = "eks",
    description = "Creates, checks and upgrades an Amazon EKS cluster.",
    mixinStandardHelpOptions = true)
public final class EksCommand {
  private static final String CONFIRM =
      "nothing was changed; to make these calls, use --yes without --dry-run";

  private EksCommand() {}

  /** The command with its subcommands. */
  public static CommandLine of(ProjectFiles home) {
    return new CommandLine(new EksCommand())
        .addSubcommand("create", new Create())
        .addSubcommand("preflight", new Preflight())
        .addSubcommand("upgrade", new Upgrade(home))
        .addSubcommand(new SimulateCommand());
  }

  @Command(
      description = "Creates the cluster of a file. Without --yes, only prints the plan.",
      mixinStandardHelpOptions = true)
  static final class Create implements Callable<Integer> {
    @Mixin private Output output = new Output();
    @Mixin private AwsOptions options = new AwsOptions();

    @Parameters(paramLabel = "FILE", description = "The cluster file.")
    private String path = "";

    @Option(names = "--yes", description = "Confirms the plan.")
    private boolean yes;

    @Override
    public Integer call() {
      OptionProblems problems = new OptionProblems();
      ClusterFile file = problems.read("FILE", path, text -> ClusterFile.read(Path.of(text)));
      try (AwsClients aws =
          options.connect(file == null ? null : file.region(), problems, output)) {
        ClusterCreation creation = new ClusterCreation(aws, file);
        List<String> plan = AwsOptions.reachable(creation::plan);
        if (!yes || options.dryRun) {
          return output.end(unconfirmed(plan));
        }
        plan.forEach(output::progress);
        return output.end(EksResult.of(() -> List.of(creation.run(output::progress))));
      }
    }
  }

  @Command(
      description = "Checks whether a cluster can be upgraded, and changes nothing.",
      mixinStandardHelpOptions = true)
  static final class Preflight implements Callable<Integer> {
    @Mixin private ClusterOptions given = new ClusterOptions();

    @Override
    public Integer call() {
      Options options = new Options(Options.DEFAULT.conflicts(), false, given.ignoreInsights);
      return given.with(new OptionProblems(), (cluster, to) -> check(cluster, to, options));
    }
  }

  @Command(
      description =
          "Upgrades control plane, add-ons, node groups and Fargate pods. Without --yes, only"
              + " prints the plan. After an interruption, run it again.",
      mixinStandardHelpOptions = true)
  static final class Upgrade implements Callable<Integer> {
    private final ProjectFiles home;
    @Mixin private ClusterOptions given = new ClusterOptions();

    @Option(
        names = "--conflicts",
        paramLabel = "MODE",
        description =
            "For changed fields of add-ons: preserve (default), overwrite, or none to fail.")
    private String conflicts = "preserve";

    @Option(names = "--force", description = "EKS deletes pods that it cannot evict in 15 min.")
    private boolean force;

    @Option(
        names = "--reports",
        paramLabel = "DIR",
        description = "The folder for reports (default: reports/).")
    private Path reports;

    @Option(names = "--yes", description = "Confirms the plan.")
    private boolean yes;

    Upgrade(ProjectFiles home) {
      this.home = home;
      this.reports = home.reports();
    }

    @Override
    public Integer call() {
      OptionProblems problems = new OptionProblems();
      Options options =
          new Options(
              problems.read("--conflicts", conflicts, Options::conflicts),
              force,
              given.ignoreInsights);
      return given.with(
          problems,
          (cluster, to) -> {
            EksResult preflight = check(cluster, to, options);
            if (preflight.exitCode() != ExitCode.OK) {
              return preflight;
            }
            preflight.lines().forEach(given.output::progress);
            EksRunbook runbook = AwsOptions.reachable(() -> EksRunbook.of(cluster, to, options));
            List<String> plan =
                AwsOptions.reachable(() -> new EksUpgrade(cluster).plan(runbook.steps()));
            if (!yes || given.aws.dryRun) {
              return unconfirmed(plan);
            }
            plan.forEach(given.output::progress);
            return run(cluster, runbook);
          });
    }

    private RunSummary run(EksCluster cluster, EksRunbook runbook) {
      // An API server of EKS always has TLS. A run against a stand-in must not count as a real one.
      boolean simulated = cluster.kubernetes().getMasterUrl().getProtocol().equals("http");
      return RunSummary.of(
          EksRun.run(
              cluster,
              runbook,
              new Seed(0),
              simulated,
              new EksRun.Destination(home, reports, cluster.aws().time(), given.output::progress)));
    }
  }

  private static EksResult check(EksCluster cluster, Version to, Options options) {
    EksStep step = new EksStep(EksStep.Action.PREFLIGHT, to, options);
    return EksResult.of(
        () -> ("preflight: " + new EksUpgrade(cluster).run(step, check -> {})).lines().toList());
  }

  private static EksResult unconfirmed(List<String> plan) {
    return new EksResult(
        ExitCode.OK,
        Stream.concat(plan.stream(), Stream.of(plan.isEmpty() ? "nothing to do" : CONFIRM))
            .toList());
  }
}
