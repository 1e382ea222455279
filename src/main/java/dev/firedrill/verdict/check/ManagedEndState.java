package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.model.Expectations;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import java.util.List;

/**
 * Checks that every part of a managed cluster still exists, is healthy and fits the target version.
 */
final class ManagedEndState implements Checker {
  @Override
  public String name() {
    return "end state";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder finding = new FindingBuilder(this);
    ManagedClusterSeen first = history.first(ManagedClusterSeen.class).orElseThrow();
    ManagedClusterSeen last = history.last(ManagedClusterSeen.class).orElseThrow();
    List<Observation> all = history.observations();
    int lastStep = history.last(StepStarted.class).map(all::lastIndexOf).orElse(0);
    if (last.nodes() == 0 || all.lastIndexOf(last) < lastStep) {
      finding.missing("the cluster and its nodes were not observed after the last step");
      return finding.conclude("");
    }
    for (Part part : last.parts()) {
      part.problem(expectations.version())
          .ifPresent(problem -> finding.violation(last.at(), part, problem));
    }
    first.parts().stream()
        .filter(part -> !part.kind().isNode() && last.find(part).isEmpty())
        .forEach(part -> finding.violation(last.at(), part, "no longer exists"));
    return finding.conclude(
        "the control plane, all add-ons and %d nodes are healthy and fit the target version"
            .formatted(last.nodes()));
  }
}
