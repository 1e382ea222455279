package dev.firedrill.run;

import dev.firedrill.model.ServiceCheck;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.workload.OwnManifests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks that a backend can run the manifests and service checks of a scenario. */
final class WorkloadPrerequisites {
  /** The kinds of manifests that a simulated cluster runs. */
  private static final Set<String> SIMULATED =
      Set.of(
          "ClusterRole",
          "ClusterRoleBinding",
          "ConfigMap",
          "DaemonSet",
          "Deployment",
          "Namespace",
          "PodDisruptionBudget",
          "PriorityClass",
          "Role",
          "RoleBinding",
          "Secret",
          "Service",
          "ServiceAccount");

  private WorkloadPrerequisites() {}

  /** The manifests that cannot be read, or that a simulated cluster does not run. */
  static List<String> manifests(Scenario scenario, Backend backend) {
    List<HasMetadata> objects;
    try {
      objects = OwnManifests.read(scenario.manifests());
    } catch (IOException unreadable) {
      return List.of("workload.manifests: " + unreadable.getMessage());
    }
    Set<String> refused =
        objects.stream()
            .filter(object -> backend.simulated() && !SIMULATED.contains(object.getKind()))
            .map(object -> object.getKind() + " " + object.getMetadata().getName())
            .collect(Collectors.toCollection(TreeSet::new));
    return refused.isEmpty()
        ? List.of()
        : List.of(
            ("workload.manifests: a simulated cluster does not run %s. Next: rehearse the upgrade of"
                    + " these manifests with ./firedrill rehearse --from-file FILE, or choose a real"
                    + " cluster with --backend")
                .formatted(String.join(", ", refused)));
  }

  /** The service checks that no simulated cluster can answer. */
  static List<String> notSimulated(List<ServiceCheck> checks) {
    return checks.stream()
        .filter(
            check ->
                check.kind() != ServiceCheck.Kind.URL
                    || !check.question().matches("http://load-balancer/?")
                    || !check.contains().isEmpty())
        .map(
            check ->
                ("expect.checks: a simulated cluster cannot answer \"%s\". It answers"
                        + " \"url: http://load-balancer/\" without \"contains\"; for other checks"
                        + " choose a real cluster with --backend")
                    .formatted(check.text()))
        .toList();
  }
}
