package dev.firedrill.cli.options;

import dev.firedrill.backend.remote.KubeconfigFile;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.explore.IndexedJob;
import dev.firedrill.ports.ApiProblem;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.phase.StopSignal;
import dev.firedrill.scenario.Scenario;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that spread simulated runs over a Kubernetes cluster. */
public final class JobOptions {

  @Option(
      names = "--on",
      paramLabel = "KUBECONFIG",
      description = "Spreads the runs over a Job, in the namespace of the current context.")
  private @Nullable Path kubeconfig;

  @Option(
      names = "--image",
      paramLabel = "NAME",
      description = "With --on: the image of this build of Firedrill.")
  private @Nullable String image;

  @Option(
      names = "--pods",
      paramLabel = "N",
      description = "With --on: how many pods run at once, each with one thread (default: 4).")
  private int pods = 4;

  @Option(names = "--part", split = "/", hidden = true)
  private List<Integer> part = new ArrayList<>();

  /** In a pod of the Job: which numbers of runs are its own. */
  public Optional<LongPredicate> part() {
    return part.size() == 2
        ? Optional.of(seed -> Math.floorMod(seed, part.get(1)) == part.get(0))
        : Optional.empty();
  }

  /**
   * Returns the results of the Job; none without {@code --on}.
   *
   * @throws CommandRefused if the options are wrong, or the cluster refuses the Job
   */
  public <T> List<T> run(
      Scenario scenario,
      List<String> command,
      long runs,
      Function<String, Optional<T>> parser,
      StopSignal stop,
      Consumer<String> progress) {
    if ((kubeconfig == null) != (image == null) || pods < 1) {
      throw new CommandRefused(
          List.of(
              "--on and --image need each other, and --pods must be at least 1; see docs/explorer.md"));
    }
    if (kubeconfig == null) {
      return List.of();
    }
    if (!scenario.manifests().isEmpty()
        || scenario.source().lines().anyMatch(line -> line.matches("cluster:[^#]*\\.yaml.*"))) {
      throw new CommandRefused(
          List.of(
              "--on: the pods get only the scenario file. Next: leave out own manifests, and write the numbers of nodes in \"cluster\""));
    }
    try (KubernetesClient client =
        new KubernetesClientBuilder().withConfig(config(kubeconfig)).build()) {
      return new IndexedJob(client, image, pods, scenario.source(), command, runs)
          .run(parser, new MonotonicTimeSource(), stop, progress);
    } catch (IOException unreadable) {
      throw new CommandRefused(List.of("--on: " + unreadable.getMessage()));
    } catch (KubernetesClientException refused) {
      throw new CommandRefused(
          List.of(
              "--on %s: %s. Next: correct this; the same command continues an existing Job"
                  .formatted(kubeconfig, ApiProblem.summary(refused))),
          ExitCode.INCONCLUSIVE);
    }
  }

  /** As for kubectl, a context without a namespace means "default". */
  private static Config config(Path file) throws IOException {
    Config read = KubeconfigFile.read(file, null);
    return read.getNamespace() == null
        ? new ConfigBuilder(read).withNamespace("default").build()
        : read;
  }

  /** True with {@code --on} and the options that it needs. */
  public boolean isRequested() {
    return kubeconfig != null && Files.isReadable(kubeconfig) && image != null && pods > 0;
  }
}
