package dev.firedrill.release;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.firedrill.model.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The known minor versions of Kubernetes: one data file each in {@code clusters/releases}. */
public final class Releases {

  private static final String FILE = "/home/clusters/releases/1.%d.yaml";
  private static final int HIGHEST = 1000;

  private static final Releases BUNDLED = read();

  private final NavigableMap<Version, Minor> minors;

  private Releases(NavigableMap<Version, Minor> minors) {
    this.minors = minors;
  }

  /** The releases that this build knows. */
  public static Releases known() {
    return BUNDLED;
  }

  /** The facts of the version's minor; empty if it is unknown. */
  public Optional<Minor> find(Version version) {
    return Optional.ofNullable(minors.get(minorOf(version)));
  }

  /**
   * The facts of the version's minor.
   *
   * @throws IllegalArgumentException if it is unknown; the message names the known ones
   */
  public Minor minor(Version version) {
    return find(version).orElseThrow(() -> new IllegalArgumentException(unknown(version)));
  }

  /** The message for a version whose minor is unknown. */
  public String unknown(Version version) {
    return "%s is unknown; the known versions are %s to %s; docs/releases.md says how to add one"
        .formatted(version, name(minors.firstKey()), name(minors.lastKey()));
  }

  /**
   * The images of a release. A patch release that the data does not list has those of the nearest
   * one before it. The first releases of k3s that are listed also stand for older ones.
   *
   * @throws IllegalArgumentException if the minor is unknown
   */
  public ReleaseImages images(Version version) {
    Minor minor = minor(version);
    if (isRke2(version) && !minor.rke2().isEmpty()) {
      return nearest(new TreeMap<>(minor.rke2()), version);
    }
    if (!isK3s(version) || minor.k3s().isEmpty()) {
      return nearest(new TreeMap<>(minor.images()), version);
    }
    NavigableMap<Version, ReleaseImages> all = new TreeMap<>();
    minors.values().forEach(each -> all.putAll(each.k3s()));
    return nearest(all, version);
  }

  /** The listed releases of kubeadm, oldest first. */
  public List<Version> kubeadm() {
    return listed(Minor::images);
  }

  /** The listed releases of k3s, oldest first. */
  public List<Version> k3s() {
    return listed(Minor::k3s);
  }

  /** All known minors by the version of their first release, oldest first. */
  public Map<Version, Minor> minors() {
    return Collections.unmodifiableMap(minors);
  }

  /** The minors after one version up to another, oldest first. */
  public List<Minor> after(Version from, Version to) {
    return from.minorsAhead(to) >= 0
        ? List.of()
        : List.copyOf(minors.subMap(minorOf(from), false, minorOf(to), true).values());
  }

  /**
   * The settings with which a component of that version does not start, as sentences. Only minors
   * after the first known one are considered.
   */
  public List<String> refused(ComponentSettings settings, Version version) {
    return Stream.concat(
            minors.headMap(minorOf(version), true).values().stream()
                .flatMap(minor -> minor.refused(settings).stream()),
            find(version).stream().flatMap(own -> own.incompleteGates(settings).stream()))
        .toList();
  }

  /** False if no release has such a suffix, for example {@code v1.29.4-final}. */
  public static boolean hasPublishedForm(Version version) {
    return version.suffix().matches("(-(alpha|beta|rc)\\.\\d+)?([-+](k3s|rke2r)\\d+)?");
  }

  /** True for a version such as {@code v1.29.4+k3s1}. */
  public static boolean isK3s(Version version) {
    return version.suffix().startsWith("+k3s");
  }

  /** True for a version such as {@code v1.29.4+rke2r1}. */
  public static boolean isRke2(Version version) {
    return version.suffix().startsWith("+rke2r");
  }

  /** True for a release of Kubernetes itself. */
  public static boolean isKubeadm(Version version) {
    return !isK3s(version) && !isRke2(version);
  }

  /** The name of the distribution that has this release. */
  public static String distribution(Version version) {
    return isK3s(version) ? "k3s" : isRke2(version) ? "rke2" : "kubeadm";
  }

  /** The listed releases of the distribution with this name, oldest first. */
  public List<Version> of(String distribution) {
    return switch (distribution) {
      case "k3s" -> k3s();
      case "rke2" -> listed(Minor::rke2);
      default -> kubeadm();
    };
  }

  private List<Version> listed(Function<Minor, Map<Version, ReleaseImages>> images) {
    return minors.values().stream().flatMap(each -> images.apply(each).keySet().stream()).toList();
  }

  private static ReleaseImages nearest(
      NavigableMap<Version, ReleaseImages> images, Version version) {
    return Optional.ofNullable(images.floorEntry(version)).orElseGet(images::firstEntry).getValue();
  }

  private static Version minorOf(Version version) {
    return new Version(version.major(), version.minor(), 0, "");
  }

  private static String name(Version minor) {
    return minor.major() + "." + minor.minor();
  }

  /** Reads the files from the first one to the first gap after it. */
  private static Releases read() {
    YAMLMapper yaml =
        YAMLMapper.builder()
            .addModule(new JavaTimeModule())
            .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
            .build();
    NavigableMap<Version, Minor> minors = new TreeMap<>();
    for (int number = 0; number < HIGHEST; number++) {
      String file = FILE.formatted(number);
      try (InputStream data = Releases.class.getResourceAsStream(file)) {
        if (data != null) {
          minors.put(new Version(1, number, 0, ""), yaml.readValue(data, Minor.class));
        } else if (!minors.isEmpty()) {
          break;
        }
      } catch (IOException e) {
        throw new UncheckedIOException("the release data in " + file + " cannot be read", e);
      }
    }
    return new Releases(minors);
  }
}
