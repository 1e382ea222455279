package dev.firedrill.run;

import dev.firedrill.distribution.Distribution;
import dev.firedrill.fault.FaultVocabulary;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Seed;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.release.Releases;
import dev.firedrill.scenario.ClusterSetup;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** A kind of cluster on which scenarios run. */
public interface Backend {

  /** The name on the command line. */
  String name();

  /** The operations of the Kubernetes distribution. */
  Distribution distribution();

  /** The steps and faults that this backend does not support, each with the reason. */
  default Map<String, String> notApplicable() {
    Map<String, String> reasons = new TreeMap<>(distribution().notApplicable());
    FaultVocabulary.simulated()
        .forEach(fault -> reasons.put(fault.name(), "only simulated clusters support this fault"));
    return reasons;
  }

  /** Returns true if the backend uses no real cluster. */
  boolean simulated();

  /** Returns false if the clusters exist already, and stay after the run. */
  default boolean makesClusters() {
    return true;
  }

  /**
   * Returns why this host cannot use the backend, each reason with its solution. Returns an empty
   * list if it can.
   */
  List<String> obstacles();

  /** The topologies that this backend supports; empty if it supports all. */
  default String scope() {
    return "";
  }

  /** Returns why this backend never supports the topology, or an empty list. */
  default List<String> unfit(Topology topology) {
    return List.of();
  }

  /**
   * Returns why the backend cannot create the cluster with these versions now, or an empty list.
   * Starts nothing.
   */
  List<String> problems(Topology topology, Set<Version> versions);

  /**
   * Returns this backend with random faults.
   *
   * @throws CommandRefused if the backend does not support them
   */
  default Backend withFaults() {
    throw new CommandRefused(
        List.of(
            "--faults: backend %s does not support random faults; only simulated clusters do"
                .formatted(name())));
  }

  /** The releases that clusters of this backend can have, in any order. */
  default List<Version> releases() {
    return Releases.known().kubeadm();
  }

  /** The releases for which everything is built, oldest first. */
  default List<Version> ready() {
    return releases();
  }

  /** The clock for the names of run folders. A run can use another clock. */
  TimeSource clock();

  /** Returns the seed and the faults of a run. */
  default Schedule schedule(Scenario scenario, Seed seed) {
    return new Schedule(seed, scenario.faults());
  }

  /**
   * Returns the environment of a run. Starts nothing.
   *
   * @param schedule the seed and the faults
   */
  RunSite site(Topology topology, Version version, Schedule schedule);

  /**
   * The steps and faults that clusters with this datastore do not support, each with the reason.
   */
  default Map<String, String> notApplicable(Datastore datastore) {
    Map<String, String> reasons = new TreeMap<>(notApplicable());
    reasons.putAll(distribution().with(datastore).notApplicable());
    return reasons;
  }

  /** The key under which {@link #notApplicable()} would list a keyword of a scenario. */
  default String keyword(String written) {
    return written.replace(ClusterSetup.KEYWORD, "");
  }
}
