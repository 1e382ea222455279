package dev.firedrill.eks;

import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.model.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.services.eks.model.ResolveConflicts;

/**
 * A step of an EKS runbook.
 *
 * @param to the Kubernetes version that the step works towards
 */
public record EksStep(Action action, Version to, Options options) {
  /** What a step does, in the order of a correct upgrade. */
  public enum Action {
    PREFLIGHT,
    UPGRADE_CONTROL_PLANE,
    UPGRADE_ADD_ONS,
    UPGRADE_NODE_GROUPS,
    RESTART_FARGATE_PODS,
    VERIFY_CLUSTER;

    /** The kind of parts that the step changes; empty if it only reads. */
    public Optional<Kind> changes() {
      return switch (this) {
        case UPGRADE_CONTROL_PLANE -> Optional.of(Kind.CONTROL_PLANE);
        case UPGRADE_ADD_ONS -> Optional.of(Kind.ADD_ON);
        case UPGRADE_NODE_GROUPS -> Optional.of(Kind.NODE_GROUP);
        case RESTART_FARGATE_PODS -> Optional.of(Kind.FARGATE_NODE);
        case PREFLIGHT, VERIFY_CLUSTER -> Optional.empty();
      };
    }

    /** The name in scenario files. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * The decisions of the operator.
   *
   * @param conflicts what EKS does with fields of an add-on that were changed in the cluster
   * @param force true if EKS may delete pods that it cannot evict
   * @param ignoreInsights true if failed or missing upgrade insights do not stop the upgrade
   */
  public record Options(ResolveConflicts conflicts, boolean force, boolean ignoreInsights) {
    /** Keeps changed fields, and respects budgets and insights. */
    public static final Options DEFAULT = new Options(ResolveConflicts.PRESERVE, false, false);

    /** Reads {@code preserve}, {@code overwrite} or {@code none}. */
    public static ResolveConflicts conflicts(String text) {
      return ResolveConflicts.fromValue(
          EksValues.oneOf(List.of("preserve", "overwrite", "none"))
              .apply(text)
              .toUpperCase(Locale.ROOT));
    }
  }

  /** The arguments that have an effect on this step, as a scenario file writes them. */
  public Map<String, String> arguments() {
    Map<String, String> all = new LinkedHashMap<>(Map.of("to", to.toString()));
    if (action == Action.UPGRADE_ADD_ONS) {
      all.put("conflicts", options.conflicts().name().toLowerCase(Locale.ROOT));
    } else if (action == Action.UPGRADE_NODE_GROUPS) {
      all.put("force", String.valueOf(options.force()));
    } else if (action == Action.PREFLIGHT || action == Action.UPGRADE_CONTROL_PLANE) {
      all.put("ignore-insights", String.valueOf(options.ignoreInsights()));
    }
    return all;
  }

  /** What the operator must check because an option has switched a protection off. */
  List<String> risks() {
    if (action == Action.UPGRADE_ADD_ONS && options.conflicts() == ResolveConflicts.OVERWRITE) {
      return List.of(
          "with conflicts: overwrite, EKS reverts your changes in add-ons, for example a Corefile; use preserve, or move them into the configuration values of the add-on");
    }
    if (action == Action.UPGRADE_NODE_GROUPS && options.force()) {
      return List.of(
          "with force, EKS deletes pods although a PodDisruptionBudget protects them; check these applications");
    }
    return action == Action.UPGRADE_CONTROL_PLANE && options.ignoreInsights()
        ? List.of(
            "with ignore-insights, EKS upgrades although clients can use removed APIs; read the insights in the EKS console")
        : List.of();
  }

  @Override
  public String toString() {
    return action + " " + EksValues.text(to);
  }
}
