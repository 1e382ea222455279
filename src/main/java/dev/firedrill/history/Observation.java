package dev.firedrill.history;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonSubTypes.Type;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.firedrill.model.AgentPlacement;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.StepEffect;
import dev.firedrill.model.StepPurpose;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** One line of {@code history.jsonl}. The names in {@code kind} are part of the file format. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @Type(value = Observation.RunStarted.class, name = "run-started"),
  @Type(value = Observation.RunResumed.class, name = "run-resumed"),
  @Type(value = Observation.RunEnded.class, name = "run-ended"),
  @Type(value = Observation.HarnessFailed.class, name = "harness-failed"),
  @Type(value = Observation.StepStarted.class, name = "step-started"),
  @Type(value = Observation.StepFinished.class, name = "step-finished"),
  @Type(value = FaultObservation.FaultInjected.class, name = "fault-injected"),
  @Type(value = FaultObservation.FaultConfirmed.class, name = "fault-confirmed"),
  @Type(value = FaultObservation.FaultNotConfirmed.class, name = "fault-not-confirmed"),
  @Type(value = FaultObservation.RecoverySeen.class, name = "recovery-seen"),
  @Type(value = FaultObservation.RecoveryEnded.class, name = "recovery-ended"),
  @Type(value = FaultObservation.FaultHealed.class, name = "fault-healed"),
  @Type(value = Observation.RunbookResumed.class, name = "runbook-resumed"),
  @Type(value = Observation.CommandRun.class, name = "command-run"),
  @Type(value = Observation.NodeSeen.class, name = "node-seen"),
  @Type(value = Observation.ComponentSeen.class, name = "component-seen"),
  @Type(value = Observation.EtcdSeen.class, name = "etcd-seen"),
  @Type(value = Observation.BudgetSeen.class, name = "budget-seen"),
  @Type(value = PodsSeen.class, name = "pods-seen"),
  @Type(value = Observation.WatchLost.class, name = "watch-lost"),
  @Type(value = Observation.PodRemoved.class, name = "pod-removed"),
  @Type(value = Observation.LoadWindow.class, name = "load-window"),
  @Type(value = Observation.RequestFailed.class, name = "request-failed"),
  @Type(value = Observation.LedgerWritten.class, name = "ledger-written"),
  @Type(value = Observation.LedgerUnacknowledged.class, name = "ledger-unacknowledged"),
  @Type(value = Observation.LedgerAudited.class, name = "ledger-audited"),
  @Type(value = BackupObservation.BackupTaken.class, name = "backup-taken"),
  @Type(value = BackupObservation.BackupRead.class, name = "backup-read"),
  @Type(value = StateSeen.class, name = "state-seen"),
  @Type(value = ManagedClusterSeen.class, name = "managed-cluster-seen"),
  @Type(value = AuditFailed.class, name = "audit-failed"),
  @Type(value = ServiceAnswered.class, name = "service-answered"),
  @Type(value = SettingSeen.class, name = "setting-seen"),
  @Type(value = Observation.CheckMade.class, name = "check-made"),
})
public interface Observation {

  /** The time of the observation. */
  Instant at();

  /**
   * The run started. This is always the first line.
   *
   * @param backend the backend's name, only for the report
   * @param simulated true if the run used no real cluster
   * @param nodes the role of each node; control plane nodes in the order in which they joined
   * @param agents where the kubelets of control plane nodes run
   * @param electionTimeout the election timeout of etcd members
   */
  record RunStarted(
      Instant at,
      String scenario,
      long seed,
      String backend,
      boolean simulated,
      Map<NodeName, NodeRole> nodes,
      AgentPlacement agents,
      Duration electionTimeout)
      implements Observation {

    private static final Duration ETCD_DEFAULT = Duration.ofSeconds(1);

    /** Older runs did not save the last two; then they have the defaults. */
    public RunStarted {
      agents = Objects.requireNonNullElse(agents, AgentPlacement.BESIDE);
      electionTimeout = Objects.requireNonNullElse(electionTimeout, ETCD_DEFAULT);
    }

    /** With separate kubelets and etcd's default election timeout. */
    public RunStarted(
        Instant at,
        String scenario,
        long seed,
        String backend,
        boolean simulated,
        Map<NodeName, NodeRole> nodes) {
      this(at, scenario, seed, backend, simulated, nodes, AgentPlacement.BESIDE, ETCD_DEFAULT);
    }
  }

  /** Firedrill was killed and started again. There was no watcher and no load in between. */
  record RunResumed(Instant at) implements Observation {}

  /** All steps and the load have ended. This is the last line of a complete run. */
  record RunEnded(Instant at) implements Observation {}

  /** Firedrill itself failed, so the run is no evidence. */
  record HarnessFailed(Instant at, String doing, String what) implements Observation {}

  /** The part of the run that a step belongs to. */
  enum Phase {
    /** Creation of the cluster. */
    CREATE,
    /** Checks and backups before the change or the fault. */
    BEFORE,
    /** The planned change. */
    CHANGE,
    /** The recovery from the scenario's fault. */
    RECOVERY,
    /** After the recovery and the removal of the fault. */
    AFTER
  }

  /**
   * A step started.
   *
   * @param id unique in the run, and the same if the run is resumed
   * @param step the name in scenario files, for example {@code drain}
   * @param node the step's node, or empty for the whole cluster
   * @param arguments the arguments as written
   * @param changes the changes that the step announces
   * @param effect what the step does to the cluster
   * @param purpose what the step does in the runbook
   */
  record StepStarted(
      Instant at,
      String id,
      Phase phase,
      String step,
      String node,
      Map<String, String> arguments,
      List<String> changes,
      StepEffect effect,
      StepPurpose purpose)
      implements Observation {

    /** Only the files of older runs have no effect or no purpose. */
    public StepStarted {
      effect = Objects.requireNonNullElseGet(effect, () -> OlderSteps.effect(step));
      purpose = Objects.requireNonNullElseGet(purpose, () -> OlderSteps.purpose(step));
    }

    /** A step of an older run. */
    public StepStarted(
        Instant at,
        String id,
        Phase phase,
        String step,
        String node,
        Map<String, String> arguments,
        List<String> changes) {
      this(at, id, phase, step, node, arguments, changes, null, null);
    }
  }

  /**
   * A step ended.
   *
   * @param detail what the step did, or why it failed
   */
  record StepFinished(Instant at, String id, boolean succeeded, String detail)
      implements Observation {}

  /** After the removal of all scheduled faults, the runbook continues at the failed step. */
  record RunbookResumed(Instant at) implements Observation {}

  /**
   * A command on a node ended.
   *
   * @param step the id of the step that ran it, or empty
   * @param line the arguments, joined by spaces and without secrets
   * @param exitCode the exit code, or -1 if it timed out or the node was unreachable
   * @param output the file in the run folder with stdout and stderr, or empty
   */
  record CommandRun(
      Instant at,
      String step,
      NodeName node,
      String line,
      int exitCode,
      Duration elapsed,
      String output)
      implements Observation {}

  /**
   * The state of a node in the API.
   *
   * @param present false if the API has no such node
   * @param ready true if the condition Ready is True
   * @param schedulable false if the node is cordoned
   */
  record NodeSeen(Instant at, NodeName node, boolean present, boolean ready, boolean schedulable)
      implements Observation {}

  /**
   * The version of a running component.
   *
   * @param version the version that the component reports, or empty if it did not answer
   */
  record ComponentSeen(Instant at, NodeName node, Component component, String version)
      implements Observation {}

  /**
   * The state of the etcd members.
   *
   * @param voters the number of voting members, or -1 if unknown
   * @param healthy the nodes whose member answered a linearizable read
   * @param leader the leader's node, or empty
   */
  record EtcdSeen(Instant at, int voters, List<NodeName> healthy, String leader)
      implements Observation {}

  /**
   * The status of a PodDisruptionBudget.
   *
   * @param budget namespace and name
   */
  record BudgetSeen(Instant at, String budget, int healthyPods, int desiredHealthy)
      implements Observation {}

  /** For some time, the watcher could not read the state of an object. */
  record WatchLost(Instant at, String what, String why) implements Observation {}

  /** How an operation removes a pod. */
  enum Removal {
    /** Through the eviction API, which respects PodDisruptionBudgets. */
    EVICTED,
    /** Through a deletion, which ignores them. */
    DELETED
  }

  /** An operation removed a pod from a node. */
  record PodRemoved(Instant at, NodeName node, String pod, Removal how) implements Observation {}

  /**
   * The results of the requests of one time window. Latency starts at the planned time of a
   * request.
   *
   * @param at the start of the window
   * @param stream {@code workload} or {@code api}
   * @param sent the number of requests that were planned for this window
   * @param p50 the median latency of successful requests
   * @param longestGap the longest time without a successful request that ended in this window or
   *     lasted until its end; it may have started in an earlier window
   */
  record LoadWindow(
      Instant at,
      String stream,
      Duration length,
      long sent,
      long failed,
      Duration p50,
      Duration p99,
      Duration max,
      Duration longestGap)
      implements Observation {}

  /**
   * A request failed.
   *
   * @param at the planned time of the request
   * @param stream {@code workload} or {@code api}
   */
  record RequestFailed(Instant at, String stream, String why) implements Observation {}

  /** The API server acknowledged a ledger entry, which must not be lost from now on. */
  record LedgerWritten(Instant at, long number, String resourceVersion) implements Observation {}

  /** The API server refused a ledger entry or did not answer. The entry may exist. */
  record LedgerUnacknowledged(Instant at, long number, String why) implements Observation {}

  /**
   * Firedrill read the ledger back.
   *
   * @param present the number of existing entries
   * @param missing the numbers of acknowledged entries that do not exist
   */
  record LedgerAudited(Instant at, long present, List<Long> missing) implements Observation {}

  /**
   * An operation checked the state of an object.
   *
   * @param check the name of the check, for example {@code etcd members healthy}
   */
  record CheckMade(
      Instant at, String check, String object, boolean passed, String expected, String seen)
      implements Observation {}
}
