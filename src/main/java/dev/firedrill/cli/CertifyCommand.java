package dev.firedrill.cli;

import dev.firedrill.cli.options.EngineOptions;
import dev.firedrill.cli.options.Output;
import dev.firedrill.cli.options.RunOptions;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Seed;
import dev.firedrill.report.certification.Certification;
import dev.firedrill.report.certification.CertificationMatrix;
import dev.firedrill.report.folder.Digests;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.EngineRuns;
import dev.firedrill.run.ObjectiveRuns;
import dev.firedrill.run.ObjectiveScenarios;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunFactory;
import dev.firedrill.run.WritableFolder;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.run.phase.StopSignal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill certify}: runs the recovery objectives on one backend or on several. */
@Command(
    name = "certify",
    description =
        "Runs the scenario of each recovery objective and prints a table with the results. The"
            + " exit code is that of the worst verdict.",
    mixinStandardHelpOptions = true)
final class CertifyCommand implements Callable<Integer> {

  private final ProjectFiles home;
  private final Backends backends;
  private final StopSignal stop;

  @Mixin private Output output = new Output();

  @Mixin private RunOptions options = new RunOptions();

  @Mixin private BackupOptions backups = new BackupOptions();

  @Mixin private EngineOptions engines = new EngineOptions();
  private Consumer<Path> signer = folder -> {};

  @Option(
      names = "--objectives",
      paramLabel = "OBJECTIVE",
      split = ",",
      description = "Only these recovery objectives (default: all).")
  private List<String> only = new ArrayList<>();

  @Option(
      names = "--resume",
      paramLabel = "DIR",
      arity = "0..1",
      fallbackValue = "",
      description = "Continues an interrupted certification: this one, or the newest.")
  private @Nullable Path resume;

  CertifyCommand(ProjectFiles home, Backends backends, StopSignal stop) {
    this.home = home;
    this.backends = backends;
    this.stop = stop;
  }

  @Override
  public Integer call() {
    backups.location().check();
    signer = options.signer();
    Path below = options.reports(home);
    Optional<EngineRuns> remote = engines.runs(stop, output::progress);
    if (remote.isPresent()) {
      return spread(remote.get(), resume == null ? begin(below) : unfinished(below, resume));
    }
    return resume == null
        ? startNew(options.backends(backends), below)
        : resumed(below, unfinished(below, resume));
  }

  private int startNew(List<Backend> chosen, Path below) {
    List<RecoveryObjective> objectives = objectives();
    List<ObjectiveScenarios> prepared =
        chosen.stream().map(backend -> ObjectiveScenarios.of(home, backend, objectives)).toList();
    List<ObjectiveScenarios> usable =
        chosen.size() == 1
            ? ObjectiveScenarios.allOf(prepared)
            : ObjectiveScenarios.usable(prepared);
    WritableFolder.require("--reports", below);
    backups.location().requireWritable();
    Instant now = chosen.get(0).clock().now();
    Seed seed = options.seed().orElseGet(() -> new Seed(now.getEpochSecond()));
    Path folder = Certification.folder(below, now, seed);
    CertificationMatrix begun =
        new CertificationMatrix(
            seed,
            now,
            objectives,
            usable.stream().map(each -> each.newCertification(seed, now, objectives)).toList(),
            prepared.stream()
                .filter(each -> !usable.contains(each))
                .map(ObjectiveScenarios::unusable)
                .toList());
    begun.write(folder);
    return certify(begun, folder, usable);
  }

  private int resumed(Path below, Path folder) {
    CertificationMatrix begun = CertificationMatrix.read(folder);
    if (options.namesBackend()) {
      Set<String> named =
          options.backends(backends).stream()
              .map(Backend::name)
              .collect(Collectors.toCollection(LinkedHashSet::new));
      if (!named.equals(Set.copyOf(begun.backends()))) {
        throw new CommandRefused(
            List.of(
                "--resume: %s is on backend %s, not %s"
                    .formatted(
                        folder, String.join(",", begun.backends()), String.join(",", named))));
      }
    }
    List<Certification> unfinished =
        begun.certifications().stream().filter(each -> !each.isComplete()).toList();
    boolean inDrill = !unfinished.isEmpty() && ObjectiveRuns.isBegun(unfinished.get(0), below);
    List<ObjectiveScenarios> left = unfinished.stream().map(each -> left(each, inDrill)).toList();
    CertificationMatrix marked = begun;
    for (ObjectiveScenarios each : ObjectiveScenarios.allOf(left)) {
      marked = marked.with(each.marked(marked.of(each.backend().name())));
    }
    return certify(marked, folder, left);
  }

  private ObjectiveScenarios left(Certification begun, boolean behindMachines) {
    Backend backend = backends.named(begun.backend());
    return behindMachines
        ? ObjectiveScenarios.ofInterruptedRun(home, backend, begun.left())
        : ObjectiveScenarios.of(home, backend, begun.left());
  }

  private int certify(CertificationMatrix begun, Path folder, List<ObjectiveScenarios> left) {
    stop.enable();
    CertificationMatrix soFar = begun;
    for (ObjectiveScenarios each : left) {
      CertificationMatrix others = soFar;
      ObjectiveRuns drills =
          new ObjectiveRuns(
              new RunFactory(home, each.backend(), backups.location(), stop, output::progress),
              stop,
              begun.seed(),
              options.reports(home),
              folder,
              drilled -> others.with(drilled).write(folder),
              signer,
              output::progress);
      // A killed process can have started a run on the first unfinished backend only.
      boolean mayBeBegun = resume != null && each == left.get(0);
      soFar =
          others.with(drills.run(others.of(each.backend().name()), each.scenarios(), mayBeBegun));
    }
    return finish(soFar, folder);
  }

  /** The engines check what their runs need, so this computer needs no images. */
  private Path begin(Path below) {
    List<Backend> chosen = options.backends(backends);
    List<RecoveryObjective> objectives = objectives();
    WritableFolder.require("--reports", below);
    Instant now = chosen.get(0).clock().now();
    Seed seed = options.seed().orElseGet(() -> new Seed(now.getEpochSecond()));
    Path folder = Certification.folder(below, now, seed);
    List<Certification> each =
        chosen.stream()
            .map(
                one ->
                    new Certification(
                        one.name(), one.simulated(), seed, now, objectives, List.of()))
            .toList();
    new CertificationMatrix(seed, now, objectives, each, List.of()).write(folder);
    return folder;
  }

  private int spread(EngineRuns runs, Path folder) {
    stop.enable();
    CertificationMatrix soFar = CertificationMatrix.read(folder);
    for (Certification each : soFar.certifications()) {
      CertificationMatrix others = soFar;
      soFar = others.with(runs.run(each, folder, signer, more -> others.with(more).write(folder)));
    }
    return finish(soFar, folder);
  }

  private int finish(CertificationMatrix soFar, Path folder) {
    if (!soFar.isComplete()) {
      output.progress(
          (stop.requested() ? "stopped on request" : "no engine is left")
              + "; --resume continues the certification");
    }
    Digests.write(folder);
    signer.accept(folder);
    print(soFar, folder);
    return soFar.outcome().exitCode();
  }

  private void print(CertificationMatrix matrix, Path folder) {
    Optional<Certification> alone = matrix.alone();
    if (output.isJson()) {
      output.json(alone.isPresent() ? alone.get() : matrix);
      return;
    }
    alone
        .map(one -> new CertificationText(one).lines())
        .orElseGet(() -> new CertificationMatrixText(matrix).lines())
        .forEach(output::line);
    output.line("report     " + Certification.page(folder));
  }

  private static Path unfinished(Path below, Path named) {
    if (!named.toString().isEmpty()) {
      return named;
    }
    return CertificationMatrix.newestUnfinished(below)
        .orElseThrow(
            () ->
                new CommandRefused(
                    List.of("--resume: no unfinished certification below " + below)));
  }

  /**
   * The selected objectives.
   *
   * @throws CommandRefused if a name is unknown
   */
  private List<RecoveryObjective> objectives() {
    List<String> none = only.stream().filter(key -> RecoveryObjective.find(key).isEmpty()).toList();
    if (!none.isEmpty()) {
      throw new CommandRefused(
          none.stream()
              .map(
                  key ->
                      "--objectives: no recovery objective \"%s\"; there are %s"
                          .formatted(key, RecoveryObjective.keys()))
              .toList());
    }
    return Arrays.stream(RecoveryObjective.values())
        .filter(each -> only.isEmpty() || only.contains(each.key()))
        .toList();
  }
}
