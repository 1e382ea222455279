package dev.firedrill.run.phase;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.CheckMade;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.history.Observation.RunbookResumed;
import dev.firedrill.ports.Cluster;
import dev.firedrill.scenario.PlannedFault;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.WaitTimeout;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The phases of a run after the creation of its machines: cluster, baseline, load, then the change
 * or the fault and its recovery.
 */
final class RunPhases {

  private static final Duration CHANGE_LIMIT = Duration.ofMinutes(10);

  /**
   * The limit during a fault of the scenario. The cluster is then not healthy before the runbook
   * continues.
   */
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(2);

  private static final Duration HEALTHY_TIME = Duration.ofSeconds(20);
  private static final Duration SETTLE = Duration.ofSeconds(15);

  private final RunPlan plan;
  private final RunEnvironment environment;
  private final Cluster cluster;
  private final RunProgress progress;
  private final Consumer<String> activity;
  private final StepRunner steps;
  private final Instruments instruments;
  private boolean continued;

  RunPhases(
      RunPlan plan,
      RunEnvironment environment,
      Cluster cluster,
      RunProgress progress,
      Consumer<String> activity) {
    this.plan = plan;
    this.environment = environment;
    this.cluster = cluster;
    this.progress = progress;
    this.activity = activity;
    this.steps =
        new StepRunner(
            environment.recorder(),
            environment.time(),
            environment.stop(),
            progress.succeeded(),
            environment.faultInjector());
    this.instruments = environment.instruments().apply(cluster);
  }

  /** Creates the cluster and the workload. Returns false if the cluster is not healthy. */
  boolean prepare() {
    activity.accept(plan.ofFoundCluster() ? "checking the cluster" : "creating the cluster");
    if (progress.baselineSeen()) {
      return true;
    }
    awaitOrphans();
    if (progress.failed() || !steps(Phase.CREATE)) {
      return false;
    }
    if (plan.scenario().load().httpPerSecond() > 0) {
      activity.accept("deploying the workload");
    }
    instruments.deploy();
    activity.accept("waiting until the cluster is healthy, before the change");
    return new Baseline(environment.recorder(), environment.time())
        .awaitHealthy(instruments.healthy());
  }

  /** Runs the steps under load, waits until the cluster is healthy, and audits the ledger. */
  void run(History soFar) {
    try {
      baseline();
      activity.accept(
          plan.ofFoundCluster()
              ? "starting the watcher, and API requests every second"
              : "starting the load, the ledger and the watcher");
      if (plan.ofFoundCluster()) {
        // A cluster that Firedrill has just created needs no comparison.
        new StateAudit(environment.context(cluster, "")).run();
      }
      instruments.start(soFar);
      // The load already runs, because the checkers need observations of this time.
      awaitOrphans();
      activity.accept("running the steps");
      boolean done = change();
      if (environment.faultInjector().end()) {
        awaitRecoveryFromFaults(CHANGE_LIMIT);
        if (!done) {
          continueRunbook();
          runbook();
        }
      }
      activity.accept("waiting until the cluster is healthy");
      converge();
    } finally {
      // A stop request interrupts waits, but not the end of the load.
      environment.stop().release();
      instruments.stop();
    }
    environment.stop().check();
    audit();
    activity.accept("checking certificates, clocks and backups");
    new StateAudit(environment.context(cluster, "")).run();
    settings();
    activity.accept("reading the backups");
    new BackupAudit(environment.backups(), environment.recorder(), environment.time()).run();
  }

  /** Returns true if the runbook is complete, and false if it stopped and must continue later. */
  private boolean change() {
    return (!progress.failed() || progress.faultConfirmed()) && runbook();
  }

  private boolean runbook() {
    Optional<PlannedFault> fault = plan.scenario().plannedFault();
    if (fault.isEmpty()) {
      return prepareChange() && steps(Phase.CHANGE);
    }
    if (!progress.faultConfirmed() && !prepareChange()) {
      return false;
    }
    runFaultPhase(new FaultPhase(plan, fault.get(), environment, cluster, progress));
    return true;
  }

  /** Runs the steps before the change, which can add settings, for example backup timers. */
  private boolean prepareChange() {
    if (plan.steps(Phase.BEFORE).isEmpty()) {
      return true;
    }
    boolean done = steps(Phase.BEFORE);
    baseline();
    return done;
  }

  /** A resumed run has the settings from before its change already, and may be within a fault. */
  private void baseline() {
    if (!progress.baselineSeen()) {
      settings();
    }
  }

  private void settings() {
    new SettingsAudit(environment.context(cluster, "")).run();
  }

  /** Waits until the cluster has recovered from the random faults. */
  private void awaitRecoveryFromFaults(Duration limit) {
    activity.accept("waiting until the cluster has recovered from the scheduled faults");
    try {
      new Await(environment.time()).untilSettled(instruments.healthy(), HEALTHY_TIME, limit);
    } catch (WaitTimeout e) {
      // The checkers judge whether the cluster recovered.
      environment.narrate(e.getMessage());
    }
  }

  private void continueRunbook() {
    activity.accept("continuing the runbook");
    environment.recorder().record(new RunbookResumed(environment.time().now()));
    continued = true;
  }

  /**
   * Continues a stopped runbook once, after a random fault. During a fault of the scenario it
   * continues immediately, because the runbook repairs the cluster.
   */
  private boolean continueAfterFaults() {
    if (continued || !environment.faultInjector().end()) {
      return false;
    }
    awaitRecoveryFromFaults(RECOVERY_LIMIT);
    continueRunbook();
    return true;
  }

  private void runFaultPhase(FaultPhase faultPhase) {
    boolean recovered = false;
    try {
      activity.accept("injecting the fault");
      if (faultPhase.inject() || (continueAfterFaults() && faultPhase.inject())) {
        activity.accept("running the recovery steps");
        recovered = recover();
        activity.accept("waiting until the cluster has recovered");
        faultPhase.awaitRecovery(instruments.recovered(faultPhase.demanded()), recovered);
      }
    } finally {
      // After a stop request the fault stays, because the run can be resumed.
      if (!environment.stop().requested()) {
        activity.accept("removing the fault");
        faultPhase.heal();
      }
    }
    if (recovered) {
      awaitHealthy();
      if (!steps(Phase.AFTER) && continueAfterFaults()) {
        steps(Phase.AFTER);
      }
    }
  }

  private boolean recover() {
    boolean stopped = progress.failed() && !continued;
    return (!stopped && steps(Phase.RECOVERY)) || (continueAfterFaults() && steps(Phase.RECOVERY));
  }

  private void awaitOrphans() {
    if (progress.machinesMade()) {
      activity.accept("waiting for commands of the killed process");
      new OrphanedCommands(
              cluster, environment.distribution().inventory().programs(), progress.faultInjected())
          .await();
    }
  }

  private void audit() {
    activity.accept("checking services and acknowledged writes, if there are any");
    try {
      instruments.audit();
    } catch (WaitTimeout e) {
      // Without the audit the verdict is not PASS, but the other observations are still useful.
      environment.narrate(e.getMessage());
    }
  }

  private boolean steps(Phase phase) {
    return steps.run(plan.steps(phase), id -> environment.context(cluster, id));
  }

  private void converge() {
    if (awaitHealthy()) {
      environment.time().sleep(SETTLE);
    }
  }

  private boolean awaitHealthy() {
    try {
      new Await(environment.time()).until(instruments.healthy(), plan.scenario().converge());
      return true;
    } catch (WaitTimeout e) {
      environment.narrate(e.getMessage());
      environment
          .recorder()
          .record(
              new CheckMade(
                  environment.time().now(),
                  "health",
                  "the cluster",
                  false,
                  "healthy",
                  String.valueOf(e.getMessage())));
      return false;
    }
  }
}
