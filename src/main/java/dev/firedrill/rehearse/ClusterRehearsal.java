package dev.firedrill.rehearse;

import dev.firedrill.backend.twin.TwinControlPlane;
import dev.firedrill.backend.twin.TwinPrograms;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.ClusterReader;
import dev.firedrill.rehearse.objects.ObjectsFile;
import dev.firedrill.rehearse.objects.PlannedNodes;
import dev.firedrill.rehearse.objects.Redaction;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.rehearse.objects.WhatIf;
import dev.firedrill.release.Releases;
import dev.firedrill.review.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The objects of one cluster, from its API or from a file, and the rehearsal of its upgrade. */
public final class ClusterRehearsal {

  private final ClusterObjects cluster;
  private final EksUpdates eks;

  private ClusterRehearsal(ClusterObjects cluster) {
    this(cluster, EksUpdates.DEFAULT);
  }

  private ClusterRehearsal(ClusterObjects cluster, EksUpdates eks) {
    this.eks = eks;
    this.cluster = cluster;
  }

  /**
   * Reads a cluster. Sends only GET requests.
   *
   * @param withValues true to read also the values of Secrets, ConfigMaps and environment variables
   * @param progress receives a line for each kind with many objects
   */
  public static ClusterRehearsal of(
      KubernetesClient client, boolean withValues, Consumer<String> progress) {
    return new ClusterRehearsal(new ClusterReader(client, withValues, progress).read());
  }

  /**
   * Reads objects from files that {@code kubectl get -o yaml}, {@code helm template}, {@code
   * kustomize build} or {@link #save} wrote.
   *
   * @throws IOException if a file cannot be read or is not valid
   */
  public static ClusterRehearsal of(List<Path> files) throws IOException {
    List<ApiObject> objects = new ArrayList<>();
    List<Unread> unread = new ArrayList<>();
    for (Path file : files) {
      ClusterObjects read = ObjectsFile.read(file);
      objects.addAll(read.objects());
      unread.addAll(read.unread());
    }
    if (objects.isEmpty()) {
      throw new IOException(
          "%s: no objects of the Kubernetes API; was the command that wrote this successful?"
              .formatted(files.stream().map(Path::toString).collect(Collectors.joining(", "))));
    }
    return new ClusterRehearsal(new ClusterObjects(objects, unread));
  }

  /** True if the objects are only manifests, and not those of a cluster. */
  public boolean hasNoNodes() {
    return cluster.of("Node").findAny().isEmpty();
  }

  /** Returns the same objects in a new cluster of that version with that number of workers. */
  public ClusterRehearsal on(int workers, Version version) {
    return new ClusterRehearsal(PlannedNodes.addTo(cluster, workers, version));
  }

  /**
   * Returns the same cluster after a loss or a change.
   *
   * @throws IllegalArgumentException if the cluster lacks something that is named there
   */
  public ClusterRehearsal after(WhatIf change) {
    return new ClusterRehearsal(change.of(cluster), eks);
  }

  /**
   * Writes the objects to a file that only its owner can read.
   *
   * @param withValues true to write also the values of Secrets, ConfigMaps and environment
   *     variables
   */
  public void save(Path file, boolean withValues) {
    List<ApiObject> objects = cluster.objects().stream().map(ApiObject::copy).toList();
    if (!withValues) {
      objects.forEach(Redaction::apply);
    }
    ObjectsFile.write(file, new ClusterObjects(objects, cluster.unread()));
  }

  /** The number of objects. */
  public int size() {
    return cluster.objects().size();
  }

  /**
   * The version of the newest kubelet.
   *
   * @throws IllegalArgumentException if there is no node
   */
  public Version version() {
    return cluster
        .version()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the cluster has no nodes, so its version is unknown"));
  }

  /**
   * Returns the release for the version of the cluster and for each minor version up to the target.
   *
   * @param pinned the releases whose programs can be compiled
   * @throws IllegalArgumentException if the programs of a minor version are not on this computer;
   *     the message has the command that compiles them
   */
  public List<Version> versions(TwinPrograms programs, Version to, List<Version> pinned) {

    Version from = version();
    if (to.equals(from)) {
      throw new IllegalArgumentException("--to: the cluster already has " + to);
    }
    if (to.isOlderThan(from)) {
      throw new IllegalArgumentException(
          "--to: %s is older than %s, the version of the cluster; choose a newer version"
              .formatted(to, from));
    }
    if (Releases.known().find(to).isEmpty()) {
      throw new IllegalArgumentException("--to: " + Releases.known().unknown(to));
    }
    return releases(programs, to, pinned);
  }

  private List<Version> releases(TwinPrograms programs, Version to, List<Version> pinned) {
    List<Version> versions = new ArrayList<>();
    List<Version> missing = new ArrayList<>();
    Version from = version();
    boolean shared = programs.shared().keySet().containsAll(TwinControlPlane.SHARED);
    for (int minor = from.minor(); minor <= to.minor(); minor++) {
      Version any = new Version(to.major(), minor, 0, "");
      Version wanted = minor == to.minor() ? to : minor == from.minor() ? from : any;
      Optional<Version> found = programs.releaseFor(wanted).filter(release -> shared);
      found.ifPresentOrElse(versions::add, () -> missing.add(wanted));
    }
    if (!missing.isEmpty()) {
      throw new IllegalArgumentException(
          ("the programs for a copy of Kubernetes %s are not on this computer. Next: run"
                  + " ./firedrill images programs %s")
              .formatted(
                  joined(missing, version -> version.major() + "." + version.minor(), ", "),
                  joined(missing, version -> release(version, pinned).toString(), " ")));
    }
    return versions;
  }

  private static String joined(
      List<Version> versions, Function<Version, String> text, String separator) {
    return versions.stream().map(text).collect(Collectors.joining(separator));
  }

  /** The newest release of the minor version that can be compiled, or the wanted one. */
  private static Version release(Version wanted, List<Version> pinned) {
    return pinned.stream()
        .filter(each -> each.minorsAhead(wanted) == 0 && Releases.isKubeadm(each))
        .max(Comparator.naturalOrder())
        .orElse(wanted);
  }

  /** Rehearses the upgrade through these versions. */
  public RehearsalResult run(
      TwinPrograms programs,
      List<Version> versions,
      TimeSource time,
      Function<Cluster, OperationContext> contexts,
      Consumer<String> progress) {
    return new Rehearsal(programs, time, contexts, progress).run(cluster, versions, eks);
  }

  /** The objects. */
  public List<ApiObject> objects() {
    return cluster.objects();
  }

  /**
   * Prepares a review at the version of the cluster.
   *
   * @throws IllegalArgumentException if its programs are not on this computer
   */
  public CopyReview review(TwinPrograms programs, List<Version> pinned, TimeSource time) {
    return new CopyReview(cluster, programs, releases(programs, version(), pinned).get(0), time);
  }

  /**
   * Returns the same cluster with the settings of its EKS node groups.
   *
   * @throws IllegalArgumentException with all settings that do not fit the cluster
   */
  public ClusterRehearsal with(EksUpdates updates) {
    List<String> problems = updates.problems(cluster);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", problems));
    }
    return new ClusterRehearsal(cluster, updates);
  }
}
