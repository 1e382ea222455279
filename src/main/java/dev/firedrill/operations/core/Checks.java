package dev.firedrill.operations.core;

import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Recorder;
import dev.firedrill.history.StepAdvice;
import dev.firedrill.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Records comparisons of expected and observed values, and collects the failed ones. */
public final class Checks {

  private final Recorder recorder;
  private final Supplier<Instant> clock;

  /** The objects with the same failed comparison. */
  private final Map<Comparison, List<String>> failed = new LinkedHashMap<>();

  private final List<String> advice = new ArrayList<>();
  private int total;

  private record Comparison(String check, String expected, String observed) {}

  public Checks(OperationContext context) {
    this(context.recorder(), context::now);
  }

  /** For an operation on a cluster without machines. */
  public Checks(Recorder recorder, Supplier<Instant> clock) {
    this.recorder = recorder;
    this.clock = clock;
  }

  /** Records one comparison. */
  public void check(String check, String object, boolean passed, String expected, String observed) {
    total++;
    recorder.record(
        new Observation.CheckMade(clock.get(), check, object, passed, expected, observed));
    if (!passed) {
      failed
          .computeIfAbsent(new Comparison(check, expected, observed), any -> new ArrayList<>())
          .add(object);
    }
  }

  /**
   * Records a comparison that does not stop an operation. If it fails, the result of the operation
   * has it as advice.
   *
   * @param next what the operator should do, as a clause
   */
  public void advise(
      String check, String object, boolean followed, String advised, String observed, String next) {
    check(check, object, true, advised, followed ? observed : observed + "; advice: " + next);
    if (!followed) {
      advice.add("%s: %s; %s".formatted(object, observed, next));
    }
  }

  /** Records the health of each member, and the alarms. */
  public void etcdAnswers(OperationContext context, List<NodeName> nodes) {
    for (NodeName node : nodes) {
      boolean healthy = context.cluster().etcd().healthy(node);
      check(
          "etcd member healthy",
          "the member on node " + node,
          healthy,
          "healthy",
          healthy ? "healthy" : "not healthy");
    }
    List<String> alarms = context.cluster().etcd().alarms();
    check("etcd alarms", "etcd", alarms.isEmpty(), "none", alarms.toString());
  }

  /** The failed checks, one sentence each. */
  public List<String> failed() {
    return failed.entrySet().stream()
        .map(
            each ->
                "%s of %s: expected %s, observed %s"
                    .formatted(
                        each.getKey().check(),
                        String.join(", ", each.getValue()),
                        each.getKey().expected(),
                        each.getKey().observed()))
        .toList();
  }

  /** Throws an exception with all failed checks, or returns the number of checks. */
  public String conclude(String doing, String next) {
    if (!failed.isEmpty()) {
      throw new OperationFailed(
          doing,
          "every check to pass",
          String.join("; ", failed()),
          StepAdvice.append(next, advice));
    }
    return StepAdvice.append(total + " checks passed", advice);
  }

  /** Records the conflict as advice, or as a failed check if it has none. */
  public void conflict(String check, String object, UpgradeConflict found) {
    found
        .advice()
        .ifPresentOrElse(
            next -> advise(check, object, false, found.expected(), found.observed(), next),
            () -> check(check, object, false, found.expected(), found.observed()));
  }
}
