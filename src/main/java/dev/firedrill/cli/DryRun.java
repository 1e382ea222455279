package dev.firedrill.cli;

import dev.firedrill.cli.options.Output;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.run.phase.RunPlan;
import dev.firedrill.scenario.PlannedFault;
import dev.firedrill.scenario.PlannedStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code run --dry-run}: prints every step and its changes. Starts nothing. */
final class DryRun {

  private final RunPlan plan;
  private final UpgradeHops hops;
  private final Output output;

  DryRun(RunPlan plan, Path reports, Output output) {
    this.plan = plan;
    this.hops = new UpgradeHops(plan, reports);
    this.output = output;
  }

  void print() {
    if (output.isJson()) {
      output.json(
          Map.of("scenario", plan.scenario().name(), "upgrades", hops.all(), "steps", steps()));
      return;
    }
    output.line(
        "the plan %s for cluster %s (%d machines) at %s; nothing is started"
            .formatted(
                plan.scenario().name(),
                plan.scenario().topology().name(),
                plan.scenario().topology().machines().size(),
                plan.scenario().version()));
    hops.lines().forEach(output::line);
    for (PlannedStep step : plan.steps()) {
      if (isFirstOfRecovery(step)) {
        plan.scenario().plannedFault().ifPresent(this::fault);
      }
      output.line(step.id() + (step.written().isEmpty() ? "" : " " + step.written()));
      step.changes().forEach(change -> output.line("    " + change));
    }
  }

  private void fault(PlannedFault fault) {
    output.line(fault.id() + (fault.written().isEmpty() ? "" : " " + fault.written()));
    fault
        .changes(plan.scenario().topology(), plan.seed())
        .forEach(change -> output.line("    " + change));
  }

  /**
   * Returns true for the step after the fault. The fault comes after the steps of the phases CREATE
   * and BEFORE.
   */
  private boolean isFirstOfRecovery(PlannedStep step) {
    return plan.steps().stream()
        .filter(each -> each.phase().compareTo(Phase.BEFORE) > 0)
        .findFirst()
        .filter(step::equals)
        .isPresent();
  }

  private List<Step> steps() {
    return plan.steps().stream()
        .map(step -> new Step(step.id(), step.written(), step.changes()))
        .toList();
  }

  /** A step in the JSON output. */
  private record Step(String id, Map<String, String> arguments, List<String> changes) {}
}
