package dev.firedrill.eks;

import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.history.ManagedClusterSeen.Kind;
import dev.firedrill.history.ManagedClusterSeen.Part;
import dev.firedrill.history.Recorder;
import dev.firedrill.model.NodeGroupUpdate;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Checks;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.Subnet;
import software.amazon.awssdk.services.eks.model.Category;
import software.amazon.awssdk.services.eks.model.ClusterVersionInformation;
import software.amazon.awssdk.services.eks.model.InsightSummary;
import software.amazon.awssdk.services.eks.model.Nodegroup;
import software.amazon.awssdk.services.eks.model.NodegroupUpdateConfig;

/**
 * Checks whether an EKS cluster can be upgraded. It changes nothing, and reports all problems at
 * once.
 */
final class EksPreflight {
  /** EKS needs up to this number of addresses for the new API servers, in any of the subnets. */
  private static final int CONTROL_PLANE_ADDRESSES = 5;

  private static final Duration SUPPORT_NOTICE = Duration.ofDays(90);
  private static final Version LAST_WITH_AMAZON_LINUX_2 = EksValues.minor(32);

  private final EksCluster cluster;
  private final EksStep step;
  private final Checks checks;
  private final ManagedClusterSeen state;
  private final Version from;

  EksPreflight(EksCluster cluster, EksStep step, Recorder recorder) {
    this.cluster = cluster;
    this.step = step;
    checks = new Checks(recorder, cluster.aws().time()::now);
    state = cluster.state();
    from = state.controlPlane().version();
  }

  String run() {
    if (versions()) {
      addOns();
    }
    state.parts().forEach(this::part);
    if (from.isOlderThan(step.to())) {
      insights();
      for (Subnet subnet : subnets(cluster.describe().resourcesVpcConfig().subnetIds())) {
        addresses(subnet.subnetId(), subnet.availableIpAddressCount(), CONTROL_PLANE_ADDRESSES);
      }
    }
    cluster.nodeGroups().stream()
        .filter(group -> EksValues.minor(group.version()).isOlderThan(step.to()))
        .forEach(this::nodeGroup);
    budgets();
    return checks.conclude(
        "preflight of cluster " + cluster.name(),
        "correct these problems; the preflight changed nothing");
  }

  private boolean versions() {
    Map<Version, ClusterVersionInformation> offered = new TreeMap<>();
    cluster
        .aws()
        .eks()
        .describeClusterVersionsPaginator(it -> it.includeAll(true))
        .clusterVersions()
        .forEach(each -> offered.put(EksValues.minor(each.clusterVersion()), each));
    offered.keySet().removeIf(version -> version.isOlderThan(from));
    boolean possible = offered.containsKey(step.to());
    checks.check(
        "target version",
        "cluster " + cluster.name(),
        possible,
        "one of " + offered.keySet().stream().map(EksValues::text).toList(),
        EksValues.text(step.to()));
    for (Version version :
        Stream.of(from, step.to()).distinct().filter(offered::containsKey).toList()) {
      Instant end = offered.get(version).endOfStandardSupportDate();
      checks.advise(
          "standard support",
          "version " + EksValues.text(version),
          end != null && end.isAfter(state.at().plus(SUPPORT_NOTICE)),
          "at least %d more days".formatted(SUPPORT_NOTICE.toDays()),
          "the end of standard support is "
              + (end == null ? "unknown" : LocalDate.ofInstant(end, ZoneOffset.UTC)),
          "after that date, AWS charges more or upgrades the cluster");
    }
    return possible;
  }

  private void addOns() {
    for (Part addOn : state.of(Kind.ADD_ON)) {
      Version installed = addOn.version();
      for (int minor = from.minor() + 1; minor <= step.to().minor(); minor++) {
        Optional<Version> target =
            cluster.versions(addOn.name(), EksValues.minor(minor)).target(installed);
        checks.check(
            "version for 1." + minor,
            addOn.toString(),
            target.isPresent(),
            installed + " or newer",
            target.map(Version::toString).orElse("none"));
        installed = target.orElse(installed);
      }
    }
    for (String name : List.of("vpc-cni", "coredns", "kube-proxy")) {
      boolean managed = state.of(Kind.ADD_ON).stream().anyMatch(each -> each.name().equals(name));
      checks.advise(
          "management",
          "add-on " + name,
          managed,
          "managed by EKS",
          managed ? "managed by EKS" : "not managed by EKS",
          "if the cluster uses it, upgrade and verify it yourself");
    }
  }

  private void part(Part part) {
    if (part.kind().isNode()) {
      checks.advise(
          "status", part.toString(), part.healthy(), "Ready", part.status(), "check this node");
    } else {
      // The upgrade continues an update that is in progress, and repeats one that has failed.
      checks.check(
          "status",
          part.toString(),
          part.healthy() || part.status().matches("UPDATING|UPDATE_FAILED"),
          "ACTIVE",
          part.status());
    }
    boolean manual = part.kind() == Kind.SELF_MANAGED_NODE || part.kind() == Kind.CUSTOM_NODE_GROUP;
    if (manual || part.kind().isNode()) {
      // The upgrade brings the other nodes to each version before the control plane continues.
      Version server = manual ? step.to() : from;
      int behind = server.minorsAhead(part.version());
      checks.check(
          "kubelet skew",
          part.toString(),
          behind <= ManagedClusterSeen.MOST_SKEW,
          "at most %d minor versions before %s"
              .formatted(ManagedClusterSeen.MOST_SKEW, EksValues.text(server)),
          part.version().toString());
      if (manual && behind > 0) {
        checks.advise(
            "management",
            part.toString(),
            false,
            "managed by EKS",
            "Firedrill does not upgrade it",
            part.kind().action());
      }
    }
  }

  private void insights() {
    List<InsightSummary> insights =
        cluster
            .aws()
            .eks()
            .listInsightsPaginator(
                it ->
                    it.clusterName(cluster.name())
                        .filter(filter -> filter.categories(Category.UPGRADE_READINESS)))
            .insights()
            .stream()
            .filter(
                each ->
                    each.kubernetesVersion() == null
                        || isOnTheWay(EksValues.minor(each.kubernetesVersion())))
            .toList();
    if (insights.isEmpty()) {
      insight(
          "cluster " + cluster.name(),
          "UNKNOWN",
          "EKS has no insights for the next version; refresh them in the EKS console");
    }
    insights.forEach(
        each ->
            insight(
                "\"" + each.name() + "\"",
                each.insightStatus().statusAsString(),
                each.insightStatus().reason()));
  }

  private boolean isOnTheWay(Version version) {
    return from.isOlderThan(version) && !step.to().isOlderThan(version);
  }

  private void insight(String object, String status, String reason) {
    boolean passing = status.equals("PASSING");
    String observed = status + ": " + reason;
    if (status.equals("WARNING") || step.options().ignoreInsights()) {
      checks.advise(
          "upgrade insight",
          object,
          passing,
          "PASSING",
          observed,
          "read the insight in the EKS console");
    } else {
      checks.check("upgrade insight", object, passing, "PASSING", observed);
    }
  }

  private void nodeGroup(Nodegroup group) {
    String object = "node group " + group.nodegroupName();
    String image = String.valueOf(group.amiTypeAsString());
    checks.check(
        "AMI type",
        object,
        !image.startsWith("AL2_") || !LAST_WITH_AMAZON_LINUX_2.isOlderThan(step.to()),
        "a type that exists for " + EksValues.text(step.to()),
        image);
    NodegroupUpdateConfig config =
        Objects.requireNonNullElse(group.updateConfig(), NodegroupUpdateConfig.builder().build());
    int unavailable =
        config.maxUnavailablePercentage() == null
            ? Objects.requireNonNullElse(config.maxUnavailable(), 1)
            : (int)
                Math.ceil(
                    group.scalingConfig().desiredSize()
                        * config.maxUnavailablePercentage()
                        / 100.0);
    List<Subnet> subnets = subnets(group.subnets());
    int zones = (int) subnets.stream().map(Subnet::availabilityZone).distinct().count();
    addresses(
        object,
        subnets.stream().mapToInt(Subnet::availableIpAddressCount).sum(),
        new NodeGroupUpdate(unavailable, "MINIMAL".equals(config.updateStrategyAsString()))
            .surge(zones));
  }

  private List<Subnet> subnets(List<String> ids) {
    return cluster.aws().ec2().describeSubnets(it -> it.subnetIds(ids)).subnets();
  }

  private void addresses(String object, int free, int needed) {
    checks.check(
        "free addresses", object, free >= needed, "at least " + needed, String.valueOf(free));
  }

  /** Only advice: the pods of a budget can be on nodes that EKS does not drain. */
  private void budgets() {
    for (PodDisruptionBudget budget :
        cluster
            .kubernetes()
            .policy()
            .v1()
            .podDisruptionBudget()
            .inAnyNamespace()
            .list()
            .getItems()) {
      int allowed = budget.getStatus().getDisruptionsAllowed();
      checks.advise(
          "evictions",
          "PodDisruptionBudget %s/%s"
              .formatted(budget.getMetadata().getNamespace(), budget.getMetadata().getName()),
          allowed > 0 || budget.getStatus().getExpectedPods() == 0,
          "permits an eviction",
          "permits %d evictions".formatted(allowed),
          "EKS stops the update of a node group after 15 min, or deletes the pods if the update is forced");
    }
  }
}
