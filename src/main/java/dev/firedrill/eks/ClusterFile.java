package dev.firedrill.eks;

import dev.firedrill.model.Version;
import dev.firedrill.scenario.InvalidFile;
import dev.firedrill.scenario.Problem;
import dev.firedrill.scenario.YamlFile;
import dev.firedrill.scenario.YamlMapping;
import dev.firedrill.scenario.YamlValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import software.amazon.awssdk.services.eks.model.AMITypes;
import software.amazon.awssdk.services.eks.model.CreateAddonRequest;
import software.amazon.awssdk.services.eks.model.CreateClusterRequest;
import software.amazon.awssdk.services.eks.model.CreateFargateProfileRequest;
import software.amazon.awssdk.services.eks.model.CreateNodegroupRequest;
import software.amazon.awssdk.services.eks.model.FargateProfileSelector;
import software.amazon.awssdk.services.eks.model.ResolveConflicts;

/** The file that describes an EKS cluster, as the requests that create the cluster. */
public record ClusterFile(
    String region,
    CreateClusterRequest cluster,
    List<CreateNodegroupRequest> nodeGroups,
    List<CreateFargateProfileRequest> fargateProfiles,
    List<CreateAddonRequest> addOns) {
  private static final Function<String, String> ROLE =
      EksValues.matching("arn:aws[a-z-]*:iam::\\d{12}:role/.+", "the ARN of an IAM role");
  private static final Function<String, String> SUBNET =
      EksValues.matching("subnet-[0-9a-f]+", "a subnet ID such as subnet-0a1b");
  private static final Function<String, String> AMI_TYPE =
      EksValues.oneOf(
          AMITypes.knownValues().stream()
              .filter(type -> type != AMITypes.CUSTOM)
              .map(AMITypes::toString)
              .toList());
  private static final int MOST_NODES = 450;

  /**
   * Reads a file.
   *
   * @throws InvalidFile with all problems of the file
   */
  public static ClusterFile read(Path file) {
    List<Problem> problems = new ArrayList<>();
    return read(file, problems)
        .filter(read -> problems.isEmpty())
        .orElseThrow(() -> new InvalidFile(problems));
  }

  /** Reads a file. The result is valid only if no problem was added. */
  public static Optional<ClusterFile> read(Path file, List<Problem> problems) {
    return YamlFile.read(file, problems).flatMap(top -> top.mapping(ClusterFile::of));
  }

  /** The Kubernetes version of the new cluster. */
  public Version version() {
    return EksValues.minor(cluster.version());
  }

  /** The same cluster with another version. */
  public ClusterFile at(Version version) {
    return new ClusterFile(
        region,
        cluster.copy(it -> it.version(EksValues.text(version))),
        nodeGroups,
        fargateProfiles,
        addOns);
  }

  private static ClusterFile of(YamlMapping top) {
    String name = top.required("name", EksValues::name, "");
    List<String> subnets =
        top.items("subnets").stream().flatMap(item -> item.as(SUBNET).stream()).distinct().toList();
    top.need("subnets")
        .filter(value -> subnets.size() < 2)
        .ifPresent(value -> value.wrong("expected at least 2 subnets, found " + subnets.size()));
    return new ClusterFile(
        top.required(
            "region",
            EksValues.matching("[a-z]+(-[a-z]+)+-\\d+", "a region such as us-east-1"),
            ""),
        CreateClusterRequest.builder()
            .name(name)
            .version(EksValues.text(top.required("version", EksValues::minor, EksValues.minor(0))))
            .roleArn(top.required("role", ROLE, ""))
            .resourcesVpcConfig(vpc -> vpc.subnetIds(subnets))
            .build(),
        named(
            top,
            "node-groups",
            (group, keys) ->
                nodeGroup(keys).clusterName(name).nodegroupName(group).subnets(subnets).build()),
        named(
            top,
            "fargate-profiles",
            (profile, keys) ->
                fargateProfile(keys)
                    .clusterName(name)
                    .fargateProfileName(profile)
                    .subnets(subnets)
                    .build()),
        named(
            top,
            "add-ons",
            (addOn, keys) -> addOn(keys).clusterName(name).addonName(addOn).build()));
  }

  private static <T> List<T> named(
      YamlMapping top, String key, BiFunction<String, YamlMapping, T> read) {
    List<T> all = new ArrayList<>();
    for (YamlMapping entries : top.find(key).flatMap(YamlValue::fields).stream().toList()) {
      for (String name : entries.names()) {
        YamlValue entry = entries.find(name).orElseThrow();
        entry.converted(name, EksValues::name);
        entry.mapping(keys -> read.apply(name, keys)).ifPresent(all::add);
      }
    }
    return all;
  }

  private static CreateNodegroupRequest.Builder nodeGroup(YamlMapping keys) {
    int nodes = keys.required("nodes", EksValues.number(0, MOST_NODES), 1);
    int min = keys.optional("min", EksValues.number(0, nodes), nodes);
    int leastMax = Math.max(1, nodes);
    int max = keys.optional("max", EksValues.number(leastMax, MOST_NODES), leastMax);
    String instance = keys.required("instance-type", String::strip, "");
    int unavailable = keys.optional("max-unavailable", EksValues.number(1, 100), 1);
    String strategy =
        keys.optional("strategy", EksValues.oneOf(List.of("default", "minimal")), "default");
    return CreateNodegroupRequest.builder()
        .nodeRole(keys.required("role", ROLE, ""))
        .instanceTypes(instance)
        .amiType(keys.optional("ami-type", AMI_TYPE, amiType(instance).toString()))
        .scalingConfig(size -> size.minSize(min).desiredSize(nodes).maxSize(max))
        .updateConfig(
            update ->
                update
                    .maxUnavailable(unavailable)
                    .updateStrategy(strategy.toUpperCase(Locale.ROOT)));
  }

  /**
   * The Amazon Linux image with the architecture and the drivers for an instance type. The default
   * of EKS is x86 without drivers. See "Amazon EC2 instance type naming conventions".
   */
  static AMITypes amiType(String instance) {
    boolean arm = instance.matches("(a1|[a-z]+\\d+g|p6e-gb)[^.]*\\..*");
    if (instance.matches("(p|gr?)\\d.*") && !instance.startsWith("g4ad")) {
      return arm ? AMITypes.AL2023_ARM_64_NVIDIA : AMITypes.AL2023_X86_64_NVIDIA;
    }
    if (instance.matches("(inf|trn)\\d.*")) {
      return AMITypes.AL2023_X86_64_NEURON;
    }
    return arm ? AMITypes.AL2023_ARM_64_STANDARD : AMITypes.AL2023_X86_64_STANDARD;
  }

  private static CreateFargateProfileRequest.Builder fargateProfile(YamlMapping keys) {
    String namespace = keys.required("namespace", EksValues::name, "");
    return CreateFargateProfileRequest.builder()
        .podExecutionRoleArn(keys.required("role", ROLE, ""))
        .selectors(FargateProfileSelector.builder().namespace(namespace).build());
  }

  /** The managed add-on replaces the unmanaged one that EKS installs in a new cluster. */
  private static CreateAddonRequest.Builder addOn(YamlMapping keys) {
    return CreateAddonRequest.builder()
        .serviceAccountRoleArn(keys.optional("role", ROLE, null))
        .resolveConflicts(ResolveConflicts.OVERWRITE);
  }
}
