package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.Version;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;

/** Checks the version skew of a managed cluster after each step. */
final class ManagedVersionSkew implements Checker {
  @Override
  public String name() {
    return "version skew";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder finding = new FindingBuilder(this);
    for (ManagedClusterSeen seen : history.of(ManagedClusterSeen.class).toList()) {
      if (seen.nodes() == 0) {
        finding.inconclusive(seen.at(), "the cluster", "no node was observed");
      }
      for (Part part : seen.parts()) {
        Version server = seen.controlPlane().version();
        int behind = server.minorsAhead(part.version());
        if (part.followsKubernetes() && (behind < 0 || behind > ManagedClusterSeen.MOST_SKEW)) {
          finding.violation(
              seen.at(),
              part,
              "%s is too %s for the control plane with %s"
                  .formatted(part.version(), behind < 0 ? "new" : "old", server));
        }
      }
    }
    return finding.conclude("the versions followed the skew policy after each step");
  }
}
