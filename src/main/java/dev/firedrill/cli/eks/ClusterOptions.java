package dev.firedrill.cli.eks;

import dev.firedrill.backend.remote.KubeconfigFile;
import dev.firedrill.cli.options.Output;
import dev.firedrill.eks.AwsClients;
import dev.firedrill.eks.EksCluster;
import dev.firedrill.eks.EksValues;
import dev.firedrill.model.Version;
import dev.firedrill.run.CommandOutcome;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that name an existing cluster and its target version. */
final class ClusterOptions {
  @Mixin Output output = new Output();
  @Mixin AwsOptions aws = new AwsOptions();

  @Parameters(paramLabel = "CLUSTER", description = "The name of the cluster in EKS.")
  private String name = "";

  @Option(
      names = "--to",
      required = true,
      paramLabel = "VERSION",
      description = "The target version, for example 1.37.")
  private String to = "";

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The region (default: AWS_REGION, or your AWS profile).")
  private @Nullable String region;

  @Option(
      names = "--kubeconfig",
      required = true,
      paramLabel = "FILE",
      description = "The kubeconfig of the same cluster, for its nodes and pods.")
  private Path kubeconfig = Path.of("");

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "The context of the kubeconfig (default: the current one).")
  private @Nullable String context;

  @Option(
      names = "--ignore-insights",
      description = "Continues although upgrade insights have failed or are missing.")
  boolean ignoreInsights;

  /** Runs the command with the cluster and the target version, and prints its result. */
  int with(OptionProblems problems, BiFunction<EksCluster, Version, CommandOutcome> command) {
    problems.read("CLUSTER", name, EksValues::name);
    problems.read("--region", region, EksValues::name);
    Version target = problems.read("--to", to, EksValues::minor);
    Config config = null;
    try {
      config = KubeconfigFile.read(kubeconfig, context);
    } catch (IOException unreadable) {
      problems.add(unreadable.getMessage());
    }
    try (AwsClients clients = aws.connect(region, problems, output);
        KubernetesClient kubernetes = new KubernetesClientBuilder().withConfig(config).build()) {
      EksCluster cluster = new EksCluster(name, clients, kubernetes);
      AwsOptions.reachable(cluster::state);
      return output.end(command.apply(cluster, target));
    }
  }
}
