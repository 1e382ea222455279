package dev.firedrill.run.cluster;

import dev.firedrill.backend.containers.ContainerClusters;
import dev.firedrill.backend.containers.Engine;
import dev.firedrill.backend.containers.EngineUnavailable;
import dev.firedrill.backend.containers.MachineCreation;
import dev.firedrill.backend.containers.images.CompiledAddOns;
import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.release.Releases;
import dev.firedrill.run.Backend;
import dev.firedrill.run.RunSite;
import dev.firedrill.run.phase.Machines;
import dev.firedrill.scenario.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Real clusters whose machines are Docker containers. */
final class ContainerBackend implements Backend {

  private final TimeSource time = new MonotonicTimeSource();
  private final String name;
  private final Distribution distribution;
  private final MachineCreation creation;
  private final Consumer<NodeShell> created;

  /** Creates a backend with the name of the distribution. */
  ContainerBackend(Distribution distribution) {
    this(distribution.name(), distribution, MachineCreation.unprivileged(), node -> {});
  }

  private ContainerBackend(
      String name,
      Distribution distribution,
      MachineCreation creation,
      Consumer<NodeShell> created) {
    this.name = name;
    this.distribution = distribution;
    this.creation = creation;
    this.created = created;
  }

  /**
   * Returns the backend {@code kind}: one control plane node that KindContainer creates, including
   * the work of kubeadm.
   */
  static ContainerBackend kind() {
    return new ContainerBackend(
        "kind",
        new KubeadmDistribution(),
        MachineCreation.kindContainer(),
        KubeadmDistribution::adopt);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Distribution distribution() {
    return distribution;
  }

  /** Containers share the clock of the host, and a privileged container can change it. */
  @Override
  public Map<String, String> notApplicable() {
    Map<String, String> reasons = Backend.super.notApplicable();
    reasons.put(
        "skew-clock",
        "its machines are containers, and containers always use the clock of their host");
    reasons.put(
        "set-clock",
        "its machines are containers, and a privileged container would set the clock"
            + " of its host");
    if (CompiledAddOns.find().isEmpty()) {
      List.of("install-policy-engine", "install-kms-plugin")
          .forEach(
              step ->
                  reasons.putIfAbsent(
                      step, "its program is missing; run ./firedrill images add-ons"));
    }
    return reasons;
  }

  @Override
  public boolean simulated() {
    return false;
  }

  @Override
  public List<String> obstacles() {
    try {
      return creation.obstacles(Engine.connect());
    } catch (EngineUnavailable e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public List<Version> releases() {
    return KnownDistributions.releases(distribution).stream().filter(creation::supports).toList();
  }

  /** The releases with a node image. */
  @Override
  public List<Version> ready() {

    try {
      return ContainerClusters.built(Engine.connect()).stream()
          .filter(
              version ->
                  Releases.distribution(version).equals(distribution.name())
                      && creation.supports(version))
          .sorted()
          .toList();
    } catch (EngineUnavailable reportedAsAnObstacle) {
      return List.of();
    }
  }

  @Override
  public String scope() {
    return creation.scope();
  }

  @Override
  public List<String> unfit(Topology topology) {
    return creation.unfit(topology);
  }

  @Override
  public List<String> problems(Topology topology, Set<Version> versions) {
    if (topology.hasIpv6()) {
      return List.of(
          "cluster %s has IPv6 addresses, but containers have only IPv4 networks; use the backend simulated"
              .formatted(topology.name()));
    }
    try {
      return clusters(Engine.connect()).problems(topology, versions);
    } catch (EngineUnavailable e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public TimeSource clock() {
    return time;
  }

  @Override
  public RunSite site(Topology topology, Version version, Schedule schedule) {
    Engine engine = Engine.connect();
    ContainerClusters clusters = clusters(engine);
    String engineVersion = "Docker " + engine.docker().versionCmd().exec().getVersion();
    return new RunSite(
        run -> new RunMachines(clusters, topology, version, run, created),
        distribution.with(topology.datastore()),
        time,
        engineVersion,
        () -> "");
  }

  private ContainerClusters clusters(Engine engine) {
    return new ContainerClusters(engine, time, KnownDistributions.files(distribution), creation);
  }

  /** The machines of one run. */
  private record RunMachines(
      ContainerClusters clusters,
      Topology topology,
      Version version,
      String run,
      Consumer<NodeShell> created)
      implements Machines {

    @Override
    public Cluster create() {
      Cluster cluster = clusters.create(topology, version, run);
      topology.machineNames().forEach(node -> created.accept(cluster.shell(node)));
      return cluster;
    }

    @Override
    public Cluster attach() {
      return clusters.attach(topology, run);
    }

    @Override
    public void destroy() {
      clusters.destroy(run);
    }
  }
}
