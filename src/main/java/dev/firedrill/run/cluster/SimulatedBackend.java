package dev.firedrill.run.cluster;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.backend.simulated.MachineSetup;
import dev.firedrill.backend.simulated.SimulatedClusters;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Seed;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.run.Backend;
import dev.firedrill.run.RunSite;
import dev.firedrill.scenario.PlannedStep;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.Schedule;
import dev.firedrill.scenario.ScheduledFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Simulated clusters in the memory of this process, with virtual time. They need only a JDK. */
public final class SimulatedBackend implements Backend {

  private static final String NAME = "simulated";

  private final TimeSource clock = new MonotonicTimeSource();
  private final String name;
  private final Distribution distribution;
  private final MachineSetup setup;
  private final boolean perturbed;

  /** Creates the default backend, with kubeadm clusters. */
  public SimulatedBackend() {
    this(NAME, new KubeadmDistribution(), MachineSetup.KUBEADM, false);
  }

  /** Returns the backend with k3s clusters. */
  public static SimulatedBackend ofK3s() {
    return new SimulatedBackend(NAME + "-k3s", new K3sDistribution(), MachineSetup.K3S, false);
  }

  /** Returns the backend with RKE2 clusters. */
  public static SimulatedBackend ofRke2() {
    return new SimulatedBackend(NAME + "-rke2", K3sDistribution.rke2(), MachineSetup.RKE2, false);
  }

  private SimulatedBackend(
      String name, Distribution distribution, MachineSetup setup, boolean perturbed) {
    this.name = name;
    this.distribution = distribution;
    this.setup = setup;
    this.perturbed = perturbed;
  }

  @Override
  public Backend withFaults() {
    return new SimulatedBackend(name, distribution, setup, true);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Distribution distribution() {
    return distribution;
  }

  @Override
  public Map<String, String> notApplicable() {
    Map<String, String> reasons = new TreeMap<>(setup.notSimulated());
    List.of("orphan-webhook", "remove-webhook")
        .forEach(name -> reasons.put(name, "a simulated cluster has no admission webhooks"));
    List.of(
            "apply",
            "delete",
            "set-pod-security",
            "verify-pod-security",
            "install-policy-engine",
            "verify-connection",
            "verify-network",
            "enable-audit-log",
            "verify-audit-log",
            "install-kms-plugin",
            "add-encryption-key.provider.kms")
        .forEach(
            name -> reasons.put(name, "only a real cluster can show this; add --backend kubeadm"));
    reasons.putAll(distribution.notApplicable());
    return reasons;
  }

  /** Under {@code setup}, these steps only store a setting. The simulator does not enforce it. */
  @Override
  public String keyword(String written) {
    String step = Backend.super.keyword(written);
    return step.matches("apply|set-pod-security|enable-audit-log")
            && !distribution.notApplicable().containsKey(step)
        ? written
        : step;
  }

  @Override
  public boolean simulated() {
    return true;
  }

  @Override
  public List<String> obstacles() {
    return List.of();
  }

  @Override
  public List<String> problems(Topology topology, Set<Version> versions) {
    if (topology.hasIpv6() && setup != MachineSetup.KUBEADM) {
      return List.of(
          "cluster %s has IPv6 addresses, which only kubeadm supports here; use the backend simulated"
              .formatted(topology.name()));
    }
    return SimulatedClusters.problems(versions, setup);
  }

  @Override
  public List<Version> releases() {
    return setup.releases().listed();
  }

  @Override
  public TimeSource clock() {
    return clock;
  }

  @Override
  public Schedule schedule(Scenario scenario, Seed seed) {
    List<ScheduledFault> faults = new ArrayList<>(scenario.faults());
    if (perturbed) {
      List<String> steps = scenario.steps().stream().map(PlannedStep::id).toList();
      faults.addAll(RandomFaults.draw(seed, scenario.topology(), steps).faults());
    }
    return new Schedule(seed, faults);
  }

  @Override
  public RunSite site(Topology topology, Version version, Schedule schedule) {
    Simulation simulation = new Simulation(schedule.seed().value());
    SimulatedMachines machines =
        new SimulatedMachines(simulation, topology, version, setup, schedule);
    return new RunSite(
        run -> machines,
        distribution.with(topology.datastore()),
        simulation,
        "none: simulated",
        simulation.trace()::hash,
        machines,
        machines,
        new ServedCluster(machines::made, clock));
  }
}
