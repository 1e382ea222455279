package dev.firedrill.eks;

import dev.firedrill.eks.EksStep.Action;
import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.history.Recorder;
import dev.firedrill.history.StepAdvice;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.InvalidParameterException;

/**
 * Plans and executes the steps of an upgrade. It saves no progress: each step reads from AWS what
 * is left to do. All methods throw {@link OperationFailed} if they cannot do their work.
 */
public record EksUpgrade(EksCluster cluster) {
  /** The steps from the present state to the target, one minor version at a time. */
  public List<EksStep> runbook(Version to, EksStep.Options options) {
    ManagedClusterSeen state = cluster.state();
    Version from = state.controlPlane().version();
    boolean complete = state.parts().stream().allMatch(part -> part.problem(from).isEmpty());
    List<EksStep> steps = new ArrayList<>(List.of(new EksStep(Action.PREFLIGHT, to, options)));
    // An interrupted upgrade to the present version is completed first.
    for (int minor = from.minor() + (complete && from.isOlderThan(to) ? 1 : 0);
        minor <= to.minor();
        minor++) {
      for (Action action : Action.values()) {
        if (action.changes().isPresent() || action == Action.PREFLIGHT && steps.size() > 1) {
          steps.add(new EksStep(action, EksValues.minor(minor), options));
        }
      }
    }
    steps.add(new EksStep(Action.VERIFY_CLUSTER, to, options));
    return steps;
  }

  /** Each step, and indented below it the calls with which it would change the cluster. */
  public List<String> plan(List<EksStep> steps) {
    List<Part> parts = new ArrayList<>(cluster.state().parts());
    List<String> lines = new ArrayList<>();
    for (EksStep step : steps) {
      lines.add(step.toString());
      parts.replaceAll(part -> planned(step, part, lines));
    }
    return lines;
  }

  private Part planned(EksStep step, Part part, List<String> lines) {
    Part after = part;
    for (Version next : EksFailure.explained("planning " + step, () -> path(step, part))) {
      lines.add(
          "  "
              + (part.kind() == Kind.FARGATE_NODE
                  ? "Eviction of the pod on " + part
                  : AwsClients.text(new PartUpdates(cluster, part).request(next, step.options()))));
      after = new Part(part.kind(), part.name(), next, "ACTIVE", true);
    }
    return after;
  }

  /** The versions that the step gives to the part, in order. */
  private List<Version> path(EksStep step, Part part) {
    if (!step.action().changes().equals(Optional.of(part.kind()))) {
      return List.of();
    }
    if (part.kind() == Kind.ADD_ON) {
      List<Version> path = cluster.versions(part.name(), step.to()).path(part.version());
      return path.isEmpty() && part.status().equals("UPDATE_FAILED")
          ? List.of(part.version())
          : path;
    }
    return step.to().minorsAhead(part.version()) > 0 ? List.of(step.to()) : List.of();
  }

  /** Executes a step, and returns what it did. The recorder receives the checks of a preflight. */
  public String run(EksStep step, Recorder recorder) {
    return EksFailure.explained(
        "%s in cluster %s".formatted(step, cluster.name()),
        () ->
            switch (step.action()) {
              case PREFLIGHT -> new EksPreflight(cluster, step, recorder).run();
              case VERIFY_CLUSTER -> verify(step.to());
              default -> change(step, step.action().changes().orElseThrow());
            });
  }

  private String change(EksStep step, Kind kind) {
    List<String> done = new ArrayList<>();
    for (Part part : cluster.state().of(kind)) {
      if (!kind.isNode() && new PartUpdates(cluster, part).awaitRunning()) {
        done.add(part + ": an earlier update is complete");
      }
    }
    // An update can have ended since the first reading.
    for (Part part : cluster.state().of(kind)) {
      for (Version next : path(step, part)) {
        if (kind.isNode()) {
          new FargateRestart(cluster, part).run();
          done.add(part + " is replaced");
        } else {
          update(step, part, next);
          done.add(part + " has " + (kind == Kind.ADD_ON ? next : EksValues.text(next)));
        }
      }
    }
    return done.isEmpty()
        ? "nothing to do"
        : StepAdvice.append(String.join("\n", done), step.risks());
  }

  private void update(EksStep step, Part part, Version next) {
    try {
      new PartUpdates(cluster, part).update(next, step.options());
    } catch (InvalidParameterException refused) {
      Version server = cluster.state().controlPlane().version();
      if (part.kind() == Kind.CONTROL_PLANE || !server.isOlderThan(step.to())) {
        throw refused;
      }
      throw new OperationFailed(
          "upgrading " + part,
          "AWS to accept the request",
          refused.awsErrorDetails().errorMessage(),
          "upgrade the control plane first; it has " + EksValues.text(server));
    }
  }

  /** Waits, because Kubernetes lists an old node for a short time after its update. */
  private String verify(Version to) {
    try {
      cluster
          .aws()
          .await(
              new Condition<>(
                  "upgraded",
                  "cluster " + cluster.name(),
                  () -> {
                    List<String> problems =
                        cluster.state().parts().stream()
                            .flatMap(
                                part ->
                                    part.problem(to).map(problem -> part + ": " + problem).stream())
                            .toList();
                    return Poll.when(problems.isEmpty(), () -> String.join("; ", problems));
                  }),
              Duration.ofMinutes(5));
    } catch (WaitTimeout incomplete) {
      throw new OperationFailed(
          "verifying cluster " + cluster.name(),
          "healthy parts that fit " + EksValues.text(to),
          incomplete.lastState(),
          "correct these parts, then " + EksFailure.AGAIN);
    }
    return "the control plane, the add-ons and the nodes are healthy and fit " + EksValues.text(to);
  }
}
