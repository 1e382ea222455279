package dev.firedrill.eks;

import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.eks.EksClient;
import software.amazon.awssdk.services.eks.model.EksRequest;
import software.amazon.awssdk.services.eks.model.Update;
import software.amazon.awssdk.services.eks.model.UpdateAddonRequest;
import software.amazon.awssdk.services.eks.model.UpdateClusterVersionRequest;
import software.amazon.awssdk.services.eks.model.UpdateNodegroupVersionRequest;
import software.amazon.awssdk.services.eks.model.UpdateStatus;

/** The updates of the control plane, of one add-on or of one node group. */
record PartUpdates(EksCluster cluster, Part part) {
  /** A large node group needs hours. EKS itself ends an update that makes no progress. */
  private static final Duration LIMIT = Duration.ofHours(24);

  EksRequest request(Version to, EksStep.Options options) {
    return switch (part.kind()) {
      case ADD_ON ->
          UpdateAddonRequest.builder()
              .clusterName(cluster.name())
              .addonName(part.name())
              .addonVersion(to.toString())
              .resolveConflicts(options.conflicts())
              .build();
      case NODE_GROUP ->
          UpdateNodegroupVersionRequest.builder()
              .clusterName(cluster.name())
              .nodegroupName(part.name())
              .version(EksValues.text(to))
              .force(options.force())
              .build();
      default ->
          UpdateClusterVersionRequest.builder()
              .name(cluster.name())
              .version(EksValues.text(to))
              .force(options.ignoreInsights())
              .build();
    };
  }

  /**
   * Waits for updates that an earlier process started. The status of the part can show them late.
   *
   * @return true if there was one
   */
  boolean awaitRunning() {
    List<String> running =
        ids().stream().filter(id -> describe(id).status() == UpdateStatus.IN_PROGRESS).toList();
    running.forEach(this::await);
    return !running.isEmpty();
  }

  /** Starts an update, and waits until it has succeeded. */
  void update(Version to, EksStep.Options options) {
    EksRequest request = request(to, options);
    // With the token of a failed update, EKS would return that update again.
    String token = AwsClients.token(cluster.describe().createdAt(), request, ids());
    EksClient eks = cluster.aws().eks();
    if (request instanceof UpdateAddonRequest addOn) {
      await(eks.updateAddon(addOn.copy(it -> it.clientRequestToken(token))).update().id());
    } else if (request instanceof UpdateNodegroupVersionRequest group) {
      await(
          eks.updateNodegroupVersion(group.copy(it -> it.clientRequestToken(token))).update().id());
    } else if (request instanceof UpdateClusterVersionRequest plane) {
      await(eks.updateClusterVersion(plane.copy(it -> it.clientRequestToken(token))).update().id());
    }
  }

  private void await(String id) {
    Update ended =
        cluster
            .aws()
            .await(
                new Condition<Update>(
                    "complete",
                    "update %s of %s".formatted(id, part),
                    () -> {
                      Update update = describe(id);
                      return update.status() == UpdateStatus.IN_PROGRESS
                          ? new Poll.Pending<>(update.statusAsString())
                          : new Poll.Done<>(update);
                    }),
                LIMIT);
    if (ended.status() != UpdateStatus.SUCCESSFUL) {
      String errors =
          ended.errors().stream()
              .map(error -> ", %s: %s".formatted(error.errorCodeAsString(), error.errorMessage()))
              .collect(Collectors.joining());
      throw new OperationFailed(
          "upgrading " + part,
          "update " + id + " to succeed",
          ended.statusAsString() + errors,
          next(errors) + ". Then " + EksFailure.AGAIN);
    }
  }

  private static String next(String errors) {
    if (errors.contains("PodEvictionFailure")) {
      return "let the PodDisruptionBudgets permit an eviction, or use the option force, which deletes the pods";
    }
    return errors.contains("ConfigurationConflict")
        ? "set the option conflicts to preserve or overwrite"
        : "remove the cause";
  }

  private List<String> ids() {
    return cluster
        .aws()
        .eks()
        .listUpdatesPaginator(
            it ->
                it.name(cluster.name())
                    .addonName(nameIf(Kind.ADD_ON))
                    .nodegroupName(nameIf(Kind.NODE_GROUP)))
        .updateIds()
        .stream()
        .sorted()
        .toList();
  }

  private Update describe(String id) {
    return cluster
        .aws()
        .eks()
        .describeUpdate(
            it ->
                it.name(cluster.name())
                    .updateId(id)
                    .addonName(nameIf(Kind.ADD_ON))
                    .nodegroupName(nameIf(Kind.NODE_GROUP)))
        .update();
  }

  private @Nullable String nameIf(Kind kind) {
    return part.kind() == kind ? part.name() : null;
  }
}
