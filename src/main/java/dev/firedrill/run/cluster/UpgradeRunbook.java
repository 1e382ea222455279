package dev.firedrill.run.cluster;

import dev.firedrill.history.Observation.Phase;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.operations.catalog.StepVocabulary;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.TemporaryFolder;
import dev.firedrill.scenario.DistributionOverrides;
import dev.firedrill.scenario.ReleaseNames;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.ScenarioFile;
import dev.firedrill.scenario.ScenarioLibrary;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The runbook for the upgrade of a real cluster. It has the steps of the scenario {@code upgrade}
 * without load. The run folder keeps it as a scenario file.
 */
public final class UpgradeRunbook {

  private static final String TEMPLATE = "upgrade.yaml";

  private final ScenarioLibrary library;
  private final Topology topology;

  /**
   * Creates a reader and writer of runbooks.
   *
   * @param drains the options of all drains of the upgrade
   */
  public UpgradeRunbook(
      ProjectFiles home, String distribution, Topology topology, DrainOptions drains) {
    this.topology = topology;
    this.library =
        new ScenarioLibrary(
                home.path(),
                StepVocabulary.steps(),
                // An existing cluster gets exactly the release that its operator names.
                new DistributionOverrides(
                    DistributionOverrides.of(home.path(), distribution).folder(),
                    ReleaseNames.AS_WRITTEN),
                file -> topology)
            .permitting(drains);
  }

  /** Returns the runbook of a new upgrade. */
  public Scenario of(Version from, Version to) {
    return filled(TEMPLATE, from, to);
  }

  /**
   * Returns the runbook that upgrades only the worker nodes.
   *
   * @param present the oldest version of the API servers
   * @throws CommandRefused if the API servers do not have the new version, or there is no worker
   *     node
   */
  public Scenario ofWorkers(Version present, Version to) {
    if (!present.equals(to)) {
      throw new CommandRefused(
          List.of(
              "--workers-only: the API servers of cluster %s have version %s, not %s. Next: use --to %2$s, or leave out --workers-only"
                  .formatted(topology.name(), present, to)));
    }
    if (topology.workers().isEmpty()) {
      throw new CommandRefused(
          List.of("--workers-only: cluster %s has no worker nodes".formatted(topology.name())));
    }
    return filled("upgrade-workers.yaml", present, to);
  }

  private Scenario filled(String template, Version from, Version to) {
    String text =
        template(template)
            .replace("$name", topology.name())
            .replace("$from", from.toString())
            .replace("$to", to.toString())
            .replace(
                "$gap",
                topology.controlPlanes().size() < 3 || topology.lacksLoadBalancer() ? "2m" : "10s");
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      Path file = Files.writeString(folder.path().resolve(TEMPLATE), text);
      return read(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the runbook of the upgrade", e);
    }
  }

  /**
   * Reads the runbook of an upgrade that already started.
   *
   * @throws dev.firedrill.scenario.InvalidFile if the file is not valid
   */
  public Scenario read(Path file) {
    return ScenarioFile.read(file, library).require().named(topology.name());
  }

  /**
   * Reads a runbook that was rehearsed.
   *
   * @param present the oldest version of the API servers
   * @throws dev.firedrill.scenario.InvalidFile if the file is not valid for the nodes of the
   *     cluster
   * @throws CommandRefused if the runbook is for another version, or contains what only a rehearsal
   *     may do
   */
  public Scenario rehearsed(Path file, Version present) {
    Scenario scenario = read(file);
    Version target = scenario.expectations().version();
    List<String> reasons = new ArrayList<>();
    if (target.equals(scenario.version())) {
      reasons.add("expected the version after the upgrade, for example \"to: v1.37.3\"");
    } else if (!present.equals(scenario.version()) && !present.equals(target)) {
      reasons.add(
          "upgrades from %s, but the API servers of cluster %s have version %s"
              .formatted(scenario.version(), topology.name(), present));
    }
    if (!scenario.topology().equals(topology)) {
      reasons.add(
          "describes its own nodes. Write \"cluster: %s\" to use those of the inventory"
              .formatted(topology.name()));
    }
    if (scenario.plannedFault().isPresent() || !scenario.faults().isEmpty()) {
      reasons.add("contains faults. Firedrill injects no faults into an existing cluster");
    }
    if (scenario.load().httpPerSecond() + scenario.load().ledgerPerSecond() > 0
        || !scenario.manifests().isEmpty()) {
      reasons.add("contains a workload. Remove \"workload\": your cluster has its own");
    }
    if (scenario.steps().stream().anyMatch(step -> step.phase() == Phase.CREATE)) {
      reasons.add("sets up a new cluster. Remove \"setup\" and \"certificates-left\"");
    }
    reasons.addAll(incomplete(scenario, present));
    if (!reasons.isEmpty()) {
      throw new CommandRefused(
          reasons.stream().map(reason -> "--runbook: " + file + ": " + reason).toList());
    }
    return scenario;
  }

  private static String template(String name) {
    try (InputStream stream = UpgradeRunbook.class.getResourceAsStream(name)) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Why the runbook cannot pass, even if each of its steps succeeds. */
  private List<String> incomplete(Scenario scenario, Version present) {
    List<String> reasons = new ArrayList<>();
    if (scenario.steps().stream()
        .noneMatch(step -> step.definition().purpose() == StepPurpose.CLUSTER_CHECK)) {
      reasons.add("has no step verify-cluster. Add it at the end");
    }
    List<NodeName> left = new ArrayList<>(topology.workers());
    scenario.steps().stream()
        .filter(step -> step.definition().purpose() == StepPurpose.KUBELET_UPGRADE)
        .forEach(step -> left.remove(new NodeName(step.node())));
    if (!left.isEmpty() && present.isOlderThan(scenario.expectations().workers())) {
      reasons.add(
          "does not upgrade %s. If all worker nodes follow later with --workers-only, write \"workers: $version\" into \"expect\" and into verify-cluster"
              .formatted(left));
    }
    return reasons;
  }
}
