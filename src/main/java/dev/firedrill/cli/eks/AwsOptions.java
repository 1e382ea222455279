package dev.firedrill.cli.eks;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.cli.options.Output;
import dev.firedrill.eks.AwsClients;
import dev.firedrill.eks.EksFailure;
import dev.firedrill.eks.EksValues;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of all commands that call AWS. */
final class AwsOptions {
  @Option(
      names = "--endpoint",
      paramLabel = "URL",
      description = "Sends the calls for EKS and EC2 to this address instead of AWS.")
  private @Nullable String endpoint;

  @Option(
      names = "--dry-run",
      description = "Prints every call to AWS. Sends only those that read, also with --yes.")
  boolean dryRun;

  /** Refuses the command if an option has a problem. */
  AwsClients connect(@Nullable String region, OptionProblems problems, Output output) {
    URI address =
        problems.read(
            "--endpoint",
            endpoint,
            EksValues.matching("https?://[^/].*", "a URL such as http://127.0.0.1:4566")
                .andThen(URI::create));
    problems.requireNone();
    AwsClients aws =
        reachable(
            () ->
                EksFailure.explained(
                    "connecting to AWS",
                    () -> new AwsClients(region, address, null, new MonotonicTimeSource())));
    if (dryRun) {
      aws.onCall((call, succeeded) -> output.progress("read  " + call));
    }
    return aws;
  }

  /** A cluster that cannot be read is no FAIL: nothing is known about it. */
  static <T> T reachable(Supplier<T> read) {
    try {
      return read.get();
    } catch (OperationFailed unknown) {
      throw new CommandRefused(List.of(unknown.getMessage()), ExitCode.INCONCLUSIVE);
    }
  }
}
