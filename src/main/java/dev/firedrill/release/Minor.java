package dev.firedrill.release;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.firedrill.model.Version;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The facts of one minor version of Kubernetes. docs/releases.md explains them.
 *
 * @param released the day of the first release; null if there are only previews
 * @param supportedUntil the last day with patch releases; null if there are only previews
 * @param kubeadmConfiguration the version of the configuration that kubeadm writes
 * @param kubeadmReads the versions of the configuration that kubeadm accepts
 * @param etcdBefore the oldest etcd from which the guide of etcd upgrades to the version of this
 *     minor; null if any patch release will do
 * @param cgroupV1 what the kubelet does on a machine with cgroup v1 if its configuration says
 *     nothing about it: {@code accepted} or {@code refused}; null if it has no such setting
 * @param containerd the oldest version of containerd that kubeadm accepts without a warning
 * @param kubeProxyMode the mode that kube-proxy will have in a later release if its configuration
 *     names none; null if no change is announced
 * @param images the images of kubeadm's releases, for each patch release that changed them
 * @param k3s the same for releases of k3s
 * @param rke2 the same for releases of RKE2
 * @param removed what the minor before still has
 * @param requiredFlagValues the flags that accept only one value since this minor, with that value
 * @param lockedFeatureGates the feature gates that can no longer be changed, with their value
 * @param dependentFeatureGates the feature gates that need others, and those others unless they are
 *     locked
 * @param deprecated what is deprecated since this minor
 */
public record Minor(
    @Nullable LocalDate released,
    @Nullable LocalDate supportedUntil,
    @JsonProperty(required = true) String kubeadmConfiguration,
    @JsonProperty(required = true) List<String> kubeadmReads,
    @Nullable Version etcdBefore,
    @Nullable String cgroupV1,
    @Nullable Version containerd,
    @Nullable String kubeProxyMode,
    @JsonProperty(required = true) Map<Version, ReleaseImages> images,
    Map<Version, ReleaseImages> k3s,
    Map<Version, ReleaseImages> rke2,
    Retired removed,
    Map<String, String> requiredFlagValues,
    Map<String, String> lockedFeatureGates,
    Map<String, DependentFeatureGate> dependentFeatureGates,
    Retired deprecated) {

  /** "Compatibility Version For Kubernetes Control Plane Components". */
  private static final int OLDEST_EMULATED = 3;

  /** Copies the lists; a list that the file leaves out is empty. */
  public Minor {
    kubeadmReads = List.copyOf(kubeadmReads);
    images = new TreeMap<>(images);
    k3s = new TreeMap<>(Objects.requireNonNullElse(k3s, Map.of()));
    rke2 = new TreeMap<>(Objects.requireNonNullElse(rke2, Map.of()));
    removed = Objects.requireNonNullElse(removed, Retired.NOTHING);
    requiredFlagValues = Map.copyOf(Objects.requireNonNullElse(requiredFlagValues, Map.of()));
    lockedFeatureGates = Map.copyOf(Objects.requireNonNullElse(lockedFeatureGates, Map.of()));
    dependentFeatureGates =
        new TreeMap<>(Objects.requireNonNullElse(dependentFeatureGates, Map.of()));
    deprecated = Objects.requireNonNullElse(deprecated, Retired.NOTHING);
  }

  /** The settings that this minor refuses and the one before accepts, as sentences. */
  public List<String> refused(ComponentSettings settings) {
    List<String> refused = new ArrayList<>();
    settings.values().keySet().stream()
        .sorted()
        .filter(removed.flagsOf(settings.program())::contains)
        .forEach(flag -> refused.add("the flag --" + flag + " is removed"));
    requiredFlagValues.forEach(
        (flag, value) -> {
          String given = settings.values().getOrDefault(flag, "");
          if (!given.isEmpty() && !given.equals(value)) {
            refused.add("the flag --%s=%s can only be %s".formatted(flag, given, value));
          }
        });
    settings.admissionPlugins().stream()
        .filter(removed.admissionPlugins()::contains)
        .forEach(plugin -> refused.add("the admission plugin " + plugin + " is removed"));
    settings.apiVersions().stream()
        .filter(removed.apiVersions()::contains)
        .forEach(api -> refused.add("the API version " + api + " in --runtime-config is removed"));
    Version own = images.keySet().iterator().next();
    // A component that emulates an older version has the locks of that version.
    boolean locks = own.minorsAhead(settings.emulated().getOrDefault("emulated-version", own)) <= 0;
    settings
        .featureGates()
        .forEach((gate, value) -> gate(gate, value, locks).ifPresent(refused::add));
    settings
        .emulated()
        .forEach(
            (flag, version) -> {
              if (own.minorsAhead(version) > OLDEST_EMULATED) {
                refused.add(
                    "--%s=%d.%d is too old: it can be at most three minor versions older"
                        .formatted(flag, version.major(), version.minor()));
              }
            });
    return refused;
  }

  /** The feature gates that are enabled although they need a disabled one, as sentences. */
  public List<String> incompleteGates(ComponentSettings settings) {
    List<String> refused = new ArrayList<>();
    dependentFeatureGates.forEach(
        (name, gate) -> {
          if (gate.isEnabled(name, settings)) {
            gate.needs().stream()
                .filter(needed -> !dependentFeatureGates.get(needed).isEnabled(needed, settings))
                .forEach(
                    needed ->
                        refused.add(
                            "the feature gate %s is enabled, and needs %s=true"
                                .formatted(name, needed)));
          }
        });
    return refused;
  }

  private Optional<String> gate(String gate, String value, boolean locks) {
    String locked = lockedFeatureGates.getOrDefault(gate, value);
    if (removed.featureGates().contains(gate)) {
      return Optional.of("the feature gate " + gate + " is removed");
    }
    return !locks || locked.equals(value)
        ? Optional.empty()
        : Optional.of("the feature gate %s can only be %s".formatted(gate, locked));
  }

  /** True if the configuration of the kubelet can accept cgroup v1. */
  public boolean canAcceptCgroupV1() {
    return cgroupV1 != null;
  }

  /** True if the kubelet refuses cgroup v1 unless its configuration accepts it. */
  public boolean refusesCgroupV1() {
    return "refused".equals(cgroupV1);
  }
}
