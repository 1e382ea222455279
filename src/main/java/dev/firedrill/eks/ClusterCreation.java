package dev.firedrill.eks;

import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.eks.EksClient;
import software.amazon.awssdk.services.eks.model.Cluster;
import software.amazon.awssdk.services.eks.model.CreateNodegroupRequest;
import software.amazon.awssdk.services.eks.model.EksRequest;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.ResourceNotFoundException;

/** Creates the parts of a cluster file that do not exist yet. It changes no existing part. */
public final class ClusterCreation {
  private final AwsClients aws;
  private final ClusterFile file;
  private final List<Resource> resources = new ArrayList<>();

  private record Resource(
      String title, EksRequest request, Runnable create, Supplier<String> describe) {
    Optional<String> status() {
      try {
        return Optional.of(describe.get());
      } catch (ResourceNotFoundException missing) {
        return Optional.empty();
      }
    }
  }

  /** Sends nothing yet. */
  public ClusterCreation(AwsClients aws, ClusterFile file) {
    this.aws = aws;
    this.file = file;
    EksClient eks = aws.eks();
    String name = file.cluster().name();
    add("cluster " + name, file.cluster(), eks::createCluster, this::clusterStatus);
    for (var group : file.nodeGroups()) {
      add(
          "node group " + group.nodegroupName(),
          group,
          eks::createNodegroup,
          () -> groupStatus(group));
    }
    for (var profile : file.fargateProfiles()) {
      add(
          "Fargate profile " + profile.fargateProfileName(),
          profile,
          eks::createFargateProfile,
          () ->
              eks.describeFargateProfile(
                      it -> it.clusterName(name).fargateProfileName(profile.fargateProfileName()))
                  .fargateProfile()
                  .statusAsString());
    }
    // An add-on with a Deployment is DEGRADED until the cluster has nodes.
    for (var addOn : file.addOns()) {
      add(
          "add-on " + addOn.addonName(),
          addOn,
          eks::createAddon,
          () ->
              eks.describeAddon(it -> it.clusterName(name).addonName(addOn.addonName()))
                  .addon()
                  .statusAsString());
    }
  }

  private <R extends EksRequest> void add(
      String title, R request, Consumer<R> create, Supplier<String> describe) {
    resources.add(new Resource(title, request, () -> create.accept(request), describe));
  }

  private String clusterStatus() {
    Cluster found = aws.eks().describeCluster(it -> it.name(file.cluster().name())).cluster();
    if (!found.version().equals(file.cluster().version())
        || !found.roleArn().equals(file.cluster().roleArn())) {
      throw new OperationFailed(
          "creating cluster " + found.name(),
          "no cluster with this name, or the cluster of the file",
          "one with version %s and role %s".formatted(found.version(), found.roleArn()),
          "choose another name, or correct the file");
    }
    return found.statusAsString();
  }

  /** Does not compare the size, which an autoscaler changes. */
  private String groupStatus(CreateNodegroupRequest group) {
    Nodegroup found =
        aws.eks()
            .describeNodegroup(
                it -> it.clusterName(group.clusterName()).nodegroupName(group.nodegroupName()))
            .nodegroup();
    if (!found.instanceTypes().equals(group.instanceTypes())) {
      throw new OperationFailed(
          "creating node group " + group.nodegroupName(),
          "no node group with this name, or one with " + group.instanceTypes(),
          "one with " + found.instanceTypes(),
          "choose another name; EKS cannot change the instance type of a node group");
    }
    return found.statusAsString();
  }

  /** The calls that {@link #run} would make to create something. */
  public List<String> plan() {
    return EksFailure.explained(
        "planning cluster " + file.cluster().name(),
        () ->
            resources.stream()
                .filter(each -> each.status().isEmpty())
                .map(each -> AwsClients.text(each.request()))
                .toList());
  }

  /**
   * Creates each missing part, and waits until it is active.
   *
   * @throws OperationFailed if a part does not become active
   */
  public String run(Consumer<String> progress) {
    for (Resource resource : resources) {
      String doing = "creating " + resource.title();
      progress.accept(doing);
      String status = EksFailure.explained(doing, () -> create(resource));
      if (!status.equals("ACTIVE")) {
        throw new OperationFailed(
            doing,
            "the status ACTIVE",
            status,
            "read its health issues in the EKS console, and repair or delete it. Then "
                + EksFailure.AGAIN);
      }
    }
    return "active: " + resources.stream().map(Resource::title).collect(Collectors.joining(", "));
  }

  private String create(Resource resource) {
    if (resource.status().isEmpty()) {
      resource.create().run();
    }
    return aws.await(
        new Condition<String>(
            "created",
            resource.title(),
            () -> {
              String status = resource.status().orElse("PENDING");
              return status.matches("PENDING|CREATING|UPDATING")
                  ? new Poll.Pending<>(status)
                  : new Poll.Done<>(status);
            }),
        Duration.ofHours(1));
  }
}
