package dev.firedrill.eks.run;

import dev.firedrill.eks.EksCluster;
import dev.firedrill.eks.EksStep;
import dev.firedrill.eks.EksUpgrade;
import dev.firedrill.model.ExpectedVerdict;
import dev.firedrill.model.Version;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The steps of a run, on a simulated or a real cluster.
 *
 * @param source the text that the run folder saves as its scenario
 */
public record EksRunbook(
    String name,
    String description,
    Version from,
    Version to,
    List<EksStep> steps,
    ExpectedVerdict expected,
    String source) {
  /** The upgrade of an existing cluster, from its present state. */
  public static EksRunbook of(EksCluster cluster, Version to, EksStep.Options options) {
    List<EksStep> steps = new EksUpgrade(cluster).runbook(to, options);
    Version from = cluster.state().controlPlane().version();
    String name = "eks-upgrade-of-" + cluster.name();
    String source =
        "name: %s\ncluster: %s\nversion: %s\nto: %s\nchange:\n"
                .formatted(name, cluster.name(), from, to)
            + steps.stream()
                .map(
                    step ->
                        "  - %s: %s\n"
                            .formatted(
                                step.action(), step.arguments().toString().replace("=", ": ")))
                .collect(Collectors.joining());
    return new EksRunbook(
        name,
        "The upgrade of the EKS cluster %s.".formatted(cluster.name()),
        from,
        to,
        steps,
        new ExpectedVerdict(true, ""),
        source);
  }
}
