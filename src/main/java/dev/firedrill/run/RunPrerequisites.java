package dev.firedrill.run;

import dev.firedrill.model.Datastore;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.release.Releases;
import dev.firedrill.scenario.ClusterSetup;
import dev.firedrill.scenario.InvalidFile;
import dev.firedrill.scenario.Problem;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.ScenarioDraft;
import dev.firedrill.scenario.ScenarioFile;
import dev.firedrill.scenario.ScenarioLibrary;
import dev.firedrill.scenario.VersionChoice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks all requirements of a run before anything starts, and reports all problems. */
public final class RunPrerequisites {

  private static final String OTHER_BACKENDS =
      ". Releases of %1$s need --backend simulated-%1$s or %1$s";

  private static final String CREATES_ETCD = "initialise-etcd";

  private final Backend backend;
  private final ScenarioLibrary library;

  /** For scenarios with the versions in their files. */
  public RunPrerequisites(ProjectFiles home, Backend backend) {
    this(home, backend, VersionChoice.OF_THE_FILE);
  }

  /** For scenarios with other versions. */
  public RunPrerequisites(ProjectFiles home, Backend backend, VersionChoice versions) {
    this.backend = backend;
    this.library =
        home.library(backend).choosing(versions.among(backend::ready, backend::releases));
  }

  /**
   * Reads the scenario. Checks only files.
   *
   * @throws CommandRefused with all problems of the files
   */
  public Scenario read(String written) {
    ScenarioDraft draft = draft(written);
    List<String> problems = texts(draft.problems());
    problems.addAll(contradictions(draft));
    refuse(problems, ExitCode.USAGE);
    return draft.require();
  }

  /**
   * Reads the scenario, and checks that it can run on this backend.
   *
   * @throws NotApplicable if the only problem is that the distribution does not support the
   *     scenario
   * @throws CommandRefused with all problems of the files and of the backend
   */
  public Scenario ready(String written) {
    return ready(draft(written));
  }

  /** Like {@link #ready}, for the disasters that a scenario lists. */
  public List<Scenario> disasters(Scenario main) {
    return ClusterSetup.disasters(main, library).stream().map(this::ready).toList();
  }

  private Scenario ready(ScenarioDraft draft) {
    List<String> problems = texts(draft.problems());
    List<String> contradictions = contradictions(draft);
    problems.addAll(contradictions);
    int exitCode = problems.isEmpty() ? ExitCode.INCONCLUSIVE : ExitCode.USAGE;
    List<String> obstacles = backend.obstacles();
    problems.addAll(obstacles);
    Topology topology = draft.topology();
    if (obstacles.isEmpty()
        && contradictions.isEmpty()
        && topology != null
        && backend.unfit(topology).isEmpty()) {
      problems.addAll(backend.problems(topology, needed(draft)));
    }
    if (draft.scenario() != null && !backend.simulated() && !draft.scenario().faults().isEmpty()) {
      problems.add(
          "schedule.faults: only simulated clusters support random faults, not " + backend.name());
    }
    List<String> inapplicable = inapplicable(draft);
    if (problems.isEmpty() && !inapplicable.isEmpty()) {
      throw new NotApplicable(inapplicable);
    }
    problems.addAll(inapplicable);
    refuse(problems, inapplicable.isEmpty() ? exitCode : ExitCode.USAGE);
    return draft.require();
  }

  /** What this backend can never run, although each file is valid. */
  private List<String> contradictions(ScenarioDraft draft) {
    Scenario scenario = draft.scenario();
    if (scenario == null) {
      return List.of();
    }
    List<String> problems = new ArrayList<>(refusedFlags(scenario));
    String own = Releases.distribution(backend.releases().get(0));
    draft.versions().stream()
        .filter(version -> !Releases.distribution(version).equals(own))
        .map(
            version ->
                "backend %s has no release %s; \"./firedrill versions\" lists the releases%s"
                    .formatted(
                        backend.name(),
                        version,
                        Releases.isKubeadm(version)
                            ? ""
                            : OTHER_BACKENDS.formatted(Releases.distribution(version))))
        .forEach(problems::add);
    if (backend.simulated()) {
      problems.addAll(WorkloadPrerequisites.notSimulated(scenario.expectations().checks()));
    }
    problems.addAll(WorkloadPrerequisites.manifests(scenario, backend));
    return problems;
  }

  /** The flags of the cluster file with which its components would not start. */
  private static List<String> refusedFlags(Scenario scenario) {
    List<String> refused = new ArrayList<>();
    scenario
        .topology()
        .flags()
        .forEach(
            (component, flags) ->
                Releases.known()
                    .refused(
                        new ComponentSettings(component.value(), "flags", flags),
                        scenario.version())
                    .forEach(
                        reason ->
                            refused.add(
                                "the flags of %s in the cluster file: %s in %s, the version at the start"
                                    .formatted(component, reason, scenario.version()))));
    return refused;
  }

  /**
   * Returns the parts of the scenario that the distribution does not support.
   *
   * @throws CommandRefused if the scenario does not exist
   */
  public List<String> inapplicable(String written) {
    return inapplicable(draft(written));
  }

  /**
   * Returns the parts of the scenario that the distribution does not support, and the reasons why
   * the backend does not support the topology.
   */
  private List<String> inapplicable(ScenarioDraft draft) {
    Topology topology = draft.topology();
    Datastore datastore = topology == null ? Datastore.ETCD : topology.datastore();
    Map<String, String> reasons = backend.notApplicable(datastore);
    List<String> all =
        draft.keywords().stream()
            .map(backend::keyword)
            .filter(reasons::containsKey)
            .map(
                keyword ->
                    "%s: not applicable to %s: %s"
                        .formatted(keyword, backend.distribution().name(), reasons.get(keyword)))
            .collect(Collectors.toCollection(ArrayList::new));
    if (topology != null) {
      if (!backend.distribution().datastores().contains(datastore)) {
        all.add(
            "the datastore %s: not applicable to %s, which supports only %s; choose --backend simulated-k3s"
                .formatted(
                    datastore, backend.distribution().name(), backend.distribution().datastores()));
      }
      if (!topology.externalEtcd().isEmpty() && reasons.containsKey(CREATES_ETCD)) {
        all.add(
            "machines with the role etcd: not applicable to %s: %s"
                .formatted(backend.distribution().name(), reasons.get(CREATES_ETCD)));
      }
      backend.unfit(topology).stream()
          .map(reason -> "not on backend %s: %s".formatted(backend.name(), reason))
          .forEach(all::add);
    }
    return all;
  }

  /**
   * Reads the scenario of a killed run, and checks that the backend is available. The machines of
   * the run may exist.
   *
   * @throws CommandRefused with all problems
   */
  public Scenario resumable(String written) {
    Scenario scenario = read(written);
    refuse(backend.obstacles(), ExitCode.INCONCLUSIVE);
    return scenario;
  }

  private ScenarioDraft draft(String written) {
    try {
      return ScenarioFile.read(library.scenario(written), library);
    } catch (InvalidFile e) {
      throw new CommandRefused(texts(e.problems()));
    }
  }

  /**
   * The releases that the backend must have. A release after a skipped minor version is not one of
   * them, because preflight refuses it before its images are needed. But it must exist.
   */
  private static Set<Version> needed(ScenarioDraft draft) {
    Set<Version> all = draft.versions();
    return all.stream()
        .filter(
            version ->
                Releases.known().find(version).isEmpty()
                    || all.stream().allMatch(other -> version.minorsAhead(other) <= 0)
                    || all.stream().anyMatch(other -> version.minorsAhead(other) == 1))
        .collect(Collectors.toSet());
  }

  private static List<String> texts(List<Problem> problems) {
    return new ArrayList<>(problems.stream().map(Problem::toString).toList());
  }

  private static void refuse(List<String> problems, int exitCode) {
    if (!problems.isEmpty()) {
      throw new CommandRefused(problems, exitCode);
    }
  }

  /** Like {@link #ready}, for the text of a scenario that names no files beside itself. */
  public Scenario readyFromText(String text) {
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      return ready(Files.writeString(folder.path().resolve("scenario.yaml"), text).toString());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary scenario", e);
    }
  }
}
