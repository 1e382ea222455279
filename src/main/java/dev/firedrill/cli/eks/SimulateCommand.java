package dev.firedrill.cli.eks;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.eks.EksValues;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code firedrill eks simulate}: a simulated endpoint in real time, to try the other commands. */
@Command(
    name = "simulate",
    description = "Serves a simulated EKS endpoint on this computer until Ctrl-C.",
    mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {
  static final String KUBECONFIG =
      """
      apiVersion: v1
      kind: Config
      clusters: [{name: simulated, cluster: {server: "%s"}}]
      users: [{name: simulated, user: {}}]
      contexts: [{name: simulated, context: {cluster: simulated, user: simulated}}]
      current-context: simulated
      """;

  @Spec private CommandSpec spec;

  @Option(names = "--port", paramLabel = "N", description = "The loopback port (default: 4566).")
  private String port = "4566";

  @Option(
      names = "--speed",
      paramLabel = "N",
      description = "Simulated seconds in one real second (default: 1).")
  private String speed = "1";

  @Override
  public Integer call() throws IOException, InterruptedException {
    OptionProblems problems = new OptionProblems();
    Integer number = problems.read("--port", port, EksValues.number(0, 65_535));
    Integer factor = problems.read("--speed", speed, EksValues.number(1, 1_000_000));
    problems.requireNone();
    TimeSource clock = new MonotonicTimeSource();
    Instant start = clock.now();
    try (SimulatedEks eks =
        new SimulatedEks(
            number,
            () -> start.plus(Duration.between(start, clock.now()).multipliedBy(factor)),
            Hazards.NONE)) {
      Path kubeconfig =
          Files.writeString(
              Files.createTempFile("eks-", ".kubeconfig"), KUBECONFIG.formatted(eks.endpoint()));
      kubeconfig.toFile().deleteOnExit();
      spec.commandLine()
          .getOut()
          .printf(
              "The endpoint runs until Ctrl-C. In another terminal, enter:%n"
                  + "export AWS_ENDPOINT_URL=%s KUBECONFIG=%s%n"
                  + "export AWS_REGION=us-east-1 AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any%n",
              eks.endpoint(), kubeconfig)
          .flush();
      new CountDownLatch(1).await();
    } catch (UncheckedIOException taken) {
      throw new CommandRefused(List.of(taken.getMessage() + ". Next: choose another --port"));
    }
    return ExitCode.OK;
  }
}
