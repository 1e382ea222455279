package dev.firedrill.verdict.check;

import dev.firedrill.history.FaultObservation.FaultInjected;
import dev.firedrill.history.History;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.CheckMade;
import dev.firedrill.history.Observation.RunEnded;
import dev.firedrill.history.Observation.RunStarted;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.model.Expectations;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.timeline.ChangeStart;
import dev.firedrill.verdict.timeline.HarnessOutages;
import dev.firedrill.verdict.timeline.InitialNodes;
import dev.firedrill.verdict.timeline.Steps;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the history contains the start and the end of the run, a change, and the end of every
 * step.
 */
final class RunCompleted implements Checker {

  @Override
  public String name() {
    return "run completed";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    List<Observation> all = history.observations();
    if (all.isEmpty()) {
      assessment.missing("the history is empty");
      return assessment.conclude("");
    }
    beginAndEnd(all, assessment);
    if (InitialNodes.of(history).controlPlanes().isEmpty()) {
      assessment.missing("the history names no control plane node");
    }
    baseline(history, assessment);
    steps(history, assessment);
    HarnessOutages.of(history).noteIn(assessment);
    return assessment.conclude("the history is complete from the start to the end of the run");
  }

  private static void beginAndEnd(List<Observation> all, FindingBuilder assessment) {
    Observation first = all.get(0);
    Observation last = all.get(all.size() - 1);
    if (!(first instanceof RunStarted)) {
      assessment.inconclusive(first.at(), "history", "does not begin with the start of the run");
    }
    if (all.stream().filter(RunStarted.class::isInstance).count() > 1) {
      assessment.inconclusive(last.at(), "history", "contains more than one run");
    }
    if (!(last instanceof RunEnded)) {
      assessment.inconclusive(
          last.at(), "history", "is incomplete: the last line is not the end of the run");
    }
  }

  /** Reports a cluster that was not healthy before the change. Such a run proves nothing. */
  private static void baseline(History history, FindingBuilder assessment) {
    history
        .of(CheckMade.class)
        .filter(check -> check.check().equals("baseline") && !check.passed())
        .forEach(
            check ->
                assessment.inconclusive(
                    check.at(),
                    check.object(),
                    "was not healthy before the change: " + check.seen()));
  }

  private static void steps(History history, FindingBuilder assessment) {
    Steps steps = Steps.of(history);
    if (ChangeStart.firstOf(history).isEmpty()
        && history
            .of(CheckMade.class)
            .noneMatch(check -> check.check().equals("baseline") && !check.passed())) {
      assessment.missing(
          "no step of a change started, and the scenario has no fault under the key \"fault\""
              + (history.of(FaultInjected.class).findAny().isPresent()
                  ? "; a fault under \"schedule\" only accompanies a change or such a fault"
                  : ""));
    }
    steps.all().stream()
        .filter(step -> step.ends().isEmpty())
        .forEach(
            step ->
                assessment.inconclusive(
                    step.startedAt(), step, "started, but its end is not recorded"));
    Set<String> begun =
        steps.all().stream().map(step -> step.start().id()).collect(Collectors.toSet());
    history
        .of(StepFinished.class)
        .filter(end -> !begun.contains(end.id()))
        .forEach(
            end ->
                assessment.inconclusive(
                    end.at(), "step " + end.id(), "ended, but its start is not recorded"));
  }
}
