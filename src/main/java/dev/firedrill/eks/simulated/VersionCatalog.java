package dev.firedrill.eks.simulated;

import dev.firedrill.eks.EksValues;
import dev.firedrill.release.Releases;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The versions that the simulated service offers, for add-ons with any name. The versions of
 * add-ons and the dates are invented.
 */
public final class VersionCatalog {
  private VersionCatalog() {}

  /** All minor versions that Firedrill knows, in the form {@code 1.37}. */
  public static List<String> minors() {
    return Releases.known().minors().keySet().stream().sorted().map(EksValues::text).toList();
  }

  /** The newest version has 14 months of standard support left, and each earlier one 4 fewer. */
  static List<?> clusterVersions(Instant now) {
    List<String> minors = minors();
    return minors.stream()
        .map(
            minor -> {
              int months = 14 - 4 * (minors.size() - 1 - minors.indexOf(minor));
              return Map.of(
                  "clusterVersion",
                  minor,
                  "endOfStandardSupportDate",
                  now.plus(Duration.ofDays(30L * months)).getEpochSecond());
            })
        .toList();
  }

  /** The compatible versions, the newest first. That is also the default. */
  static List<String> offered(String addOn, String kubernetes) {
    if (!minors().contains(kubernetes)) {
      return List.of();
    }
    int newest =
        EksValues.minor(kubernetes).minor()
            + switch (addOn) {
              case "kube-proxy" -> 0;
              case "coredns" -> -22;
              case "vpc-cni" -> -14;
              default -> 20;
            };
    return IntStream.range(0, addOn.equals("kube-proxy") ? 4 : 2)
        .mapToObj(older -> "v1.%d.0-eksbuild.1".formatted(newest - older))
        .toList();
  }

  static List<?> addOnVersions(String addOn, String kubernetes) {
    List<String> offered = offered(addOn, kubernetes);
    List<?> versions =
        offered.stream()
            .map(
                version ->
                    Map.of(
                        "addonVersion",
                        version,
                        "compatibilities",
                        List.of(
                            Map.of(
                                "clusterVersion",
                                kubernetes,
                                "defaultVersion",
                                version.equals(offered.get(0))))))
            .toList();
    return offered.isEmpty()
        ? List.of()
        : List.of(Map.of("addonName", addOn, "addonVersions", versions));
  }
}
