package dev.firedrill.eks;

import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationFailed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import software.amazon.awssdk.services.eks.model.AddonVersionInfo;
import software.amazon.awssdk.services.eks.model.Compatibility;

/**
 * The versions of an add-on that EKS offers for one Kubernetes version.
 *
 * @param offered all versions, the oldest first
 * @param defaults the versions that EKS installs by default; usually one
 */
record AddOnVersions(String name, List<Version> offered, List<Version> defaults) {
  static AddOnVersions read(AwsClients aws, String name, Version kubernetes) {
    String minor = EksValues.text(kubernetes);
    Set<Version> offered = new TreeSet<>();
    Set<Version> defaults = new TreeSet<>();
    for (var addOn :
        aws.eks()
            .describeAddonVersionsPaginator(it -> it.addonName(name).kubernetesVersion(minor))
            .addons()) {
      for (AddonVersionInfo version : addOn.addonVersions()) {
        for (Compatibility fits : version.compatibilities()) {
          if (minor.equals(fits.clusterVersion())) {
            offered.add(Version.parse(version.addonVersion()));
            if (Boolean.TRUE.equals(fits.defaultVersion())) {
              defaults.add(Version.parse(version.addonVersion()));
            }
          }
        }
      }
    }
    return new AddOnVersions(name, List.copyOf(offered), List.copyOf(defaults));
  }

  /** The default version. If that is a downgrade, the oldest offered version that is none. */
  Optional<Version> target(Version installed) {
    return Stream.concat(defaults.stream(), offered.stream())
        .filter(version -> !version.isOlderThan(installed))
        .findFirst();
  }

  /**
   * The versions to install, in order. AWS recommends one minor version at a time for the VPC CNI.
   */
  List<Version> path(Version installed) {
    Version target =
        target(installed)
            .orElseThrow(
                () ->
                    new OperationFailed(
                        "choosing a version of add-on " + name,
                        installed + " or a newer version",
                        "only " + offered,
                        "wait for a new version of the add-on, or remove it"));
    Map<Integer, Version> between = new LinkedHashMap<>();
    if (name.equals("vpc-cni")) {
      offered.stream()
          .filter(version -> version.minorsAhead(installed) > 0 && target.minorsAhead(version) > 0)
          .forEach(version -> between.put(version.minor(), version));
    }
    return Stream.concat(between.values().stream(), Stream.of(target))
        .filter(installed::isOlderThan)
        .toList();
  }
}
