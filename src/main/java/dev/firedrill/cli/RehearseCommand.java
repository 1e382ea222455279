package dev.firedrill.cli;

import dev.firedrill.backend.containers.images.ImageBuild;
import dev.firedrill.backend.containers.images.ImageSources;
import dev.firedrill.backend.remote.KubeconfigFile;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.backend.twin.TwinPrograms;
import dev.firedrill.cli.options.CopyOptions;
import dev.firedrill.cli.options.OptionValue;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.ReviewOptions;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Version;
import dev.firedrill.rehearse.ClusterRehearsal;
import dev.firedrill.rehearse.CopyReview;
import dev.firedrill.rehearse.RehearsalFolder;
import dev.firedrill.rehearse.RehearsalResult;
import dev.firedrill.rehearse.RehearsalResult.Answer;
import dev.firedrill.rehearse.RehearsalText;
import dev.firedrill.rehearse.ReviewResult;
import dev.firedrill.rehearse.objects.WhatIf;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.DisplayText;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.ScratchRun;
import dev.firedrill.run.WritableFolder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill rehearse}: rehearses the upgrade of an existing cluster with a copy of it. */
@Command(
    name = "rehearse",
    description = {
      "Rehearses an upgrade or a hardening of your own cluster with a copy of its objects.",
      "Reads the cluster and changes nothing in it. The copy runs on this computer.",
      "Exit code: 0 if nothing blocks the change, 1 if something does, 2 if not everything was"
          + " rehearsed."
    },
    mixinStandardHelpOptions = true)
final class RehearseCommand implements Callable<Integer> {

  private static final int NO = 1;

  private final ProjectFiles home;

  /** Where the objects come from. */
  static final class Source {
    @Option(
        names = "--kubeconfig",
        paramLabel = "FILE",
        description = "Reads the cluster of this kubeconfig.")
    private @Nullable Path kubeconfig;

    @Option(
        names = "--from-file",
        paramLabel = "FILE",
        description =
            "Reads objects that \"kubectl get -o yaml\" or --save wrote, or manifests."
                + " Can be repeated.")
    private List<Path> files = List.of();
  }

  @Mixin private Output output = new Output();
  @Mixin private ReviewOptions reviews = new ReviewOptions();

  @ArgGroup(multiplicity = "1")
  private Source source = new Source();

  @ArgGroup(exclusive = false, heading = "What if:%n")
  private CopyOptions changes = new CopyOptions();

  @Option(
      names = "--context",
      paramLabel = "NAME",
      description = "The context of the kubeconfig (default: the current one).")
  private @Nullable String context;

  @Option(
      names = "--to",
      paramLabel = "VERSION",
      description = "The target version, for example v1.37.3.")
  private String to = "";

  @Option(
      names = "--from",
      paramLabel = "VERSION",
      description = "The present version, for manifests without nodes.")
  private @Nullable String from;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "The number of worker nodes, for manifests without nodes (default: 3).")
  private int nodes = 3;

  @Option(
      names = "--programs",
      paramLabel = "DIR",
      description = {
        "A folder with the programs etcd and kwok, and for each version a folder with the control",
        "plane programs, for example v1.37.3/kube-apiserver (default: those of \"images build\")."
      })
  private @Nullable Path programs;

  @Option(
      names = "--save",
      paramLabel = "FILE",
      description = "Also writes the objects to this file.")
  private @Nullable Path save;

  @Option(
      names = "--with-values",
      description = "Also reads the values of Secrets, ConfigMaps and environment variables.")
  private boolean withValues;

  @Option(
      names = "--fail-on",
      paramLabel = "SEVERITY",
      description =
          "The exit code is 1 if there is a finding of this severity: ${COMPLETION-CANDIDATES}"
              + " (default: blocker).")
  private Severity failOn = Severity.BLOCKER;

  @Option(
      names = "--reports",
      paramLabel = "DIR",
      description = "The folder for reports (default: reports/).")
  private Path reports;

  /** Uses the sources of programs in {@code clusters/images}. */
  RehearseCommand(ProjectFiles home) {
    this.home = home;
    this.reports = DisplayText.path(home.reports());
  }

  @Override
  public Integer call() {
    Optional<Function<CopyReview, ReviewResult>> review = reviews.requested(!to.isEmpty());
    Optional<Version> target =
        Optional.of(to)
            .filter(text -> !text.isEmpty())
            .map(text -> OptionValue.version("--to", text));
    requireNumbers();
    WritableFolder.require("--reports", reports);
    if (save != null) {
      WritableFolder.require("--save", save.toAbsolutePath().getParent());
    }
    TwinPrograms compiled = TwinPrograms.compiled(ImageBuild.cache());
    TwinPrograms found = programs == null ? compiled : TwinPrograms.in(programs).or(compiled);
    ClusterRehearsal read = read();
    if (save != null) {
      read.save(save, withValues);
      output.progress("%d objects written to %s".formatted(read.size(), save));
    }
    WhatIf whatIf = changes.whatIf();
    ClusterRehearsal cluster = orRefused(() -> read.after(whatIf).with(changes.eks()));
    List<Version> pinned =
        new ImageSources(home.path().resolve("clusters/images")).pinnedVersions();
    if (review.isPresent()) {
      CopyReview copy = orRefused(() -> cluster.review(found, pinned, new MonotonicTimeSource()));
      return ReviewOptions.end(review.get().apply(copy), output, reports, failOn);
    }
    List<Version> versions = orRefused(() -> cluster.versions(found, target.orElseThrow(), pinned));
    try (ScratchRun run = new ScratchRun()) {
      RehearsalResult result =
          cluster.run(
              found,
              versions,
              new MonotonicTimeSource(),
              copy -> run.context(copy, new KubeadmDistribution()),
              output::progress);
      return end(result, whatIf);
    }
  }

  private void requireNumbers() {
    List<String> problems = new ArrayList<>();
    if (nodes < 1) {
      problems.add("--nodes: %d is not possible; expected at least 1".formatted(nodes));
    }
    if (changes.whatIf().surge() < 0
        || changes.whatIf().replicas().values().stream().anyMatch(number -> number < 0)) {
      problems.add("--surge, --replicas: expected 0 or more");
    }
    if (source.kubeconfig != null && !Files.isReadable(source.kubeconfig)) {
      problems.add("--kubeconfig: %s is not a readable file".formatted(source.kubeconfig));
    }
    if (!problems.isEmpty()) {
      throw new CommandRefused(problems);
    }
  }

  private int end(RehearsalResult result, WhatIf whatIf) {
    RehearsalFolder folder =
        RehearsalFolder.create(reports, new MonotonicTimeSource().now(), result);
    if (output.isJson()) {
      output.json(result);
    } else {
      if (!whatIf.isEmpty()) {
        output.line("what if    the answer and its runbook are for the cluster after your changes");
      }
      RehearsalText.lines(result).forEach(output::line);
      output.line(System.lineSeparator() + "report     " + folder.page());
    }
    if (result.has(failOn)) {
      return NO;
    }
    return result.answer() == Answer.INCONCLUSIVE ? ExitCode.INCONCLUSIVE : ExitCode.OK;
  }

  /** Manifests are in no cluster yet. */
  private ClusterRehearsal placed(ClusterRehearsal read) {
    if (!read.hasNoNodes()) {
      if (from != null) {
        throw new CommandRefused(
            List.of(
                "--from: the files contain nodes with %s; leave out this option"
                    .formatted(read.version())));
      }
      return read;
    }
    if (from == null) {
      throw new CommandRefused(
          List.of(
              "--from-file: the files contain no nodes. For manifests, add the present version of"
                  + " your cluster, for example --from v1.36.8 --nodes 3"));
    }
    return read.on(nodes, OptionValue.version("--from", from));
  }

  private static <T> T orRefused(Supplier<T> input) {
    try {
      return input.get();
    } catch (IllegalArgumentException missing) {
      throw new CommandRefused(String.valueOf(missing.getMessage()).lines().toList());
    }
  }

  private ClusterRehearsal read() {
    try {
      if (source.kubeconfig == null) {
        return placed(ClusterRehearsal.of(source.files));
      }
      Config config = KubeconfigFile.read(source.kubeconfig, context);
      try (KubernetesClient client = new KubernetesClientBuilder().withConfig(config).build()) {
        return ClusterRehearsal.of(client, withValues, output::progress);
      }
    } catch (IOException unreadable) {
      throw new CommandRefused(List.of(String.valueOf(unreadable.getMessage())));
    } catch (KubernetesClientException refused) {
      throw new CommandRefused(
          List.of(KubeconfigFile.problem(source.kubeconfig, refused)), ExitCode.INCONCLUSIVE);
    }
  }
}
