package dev.firedrill.backend.simulated.machine;

import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.ports.ReleaseSource;
import dev.firedrill.release.Releases;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** The available releases for simulated machines: every patch release of a known minor. */
public final class SimulatedReleases implements ReleaseSource {

  /** The path of the pod network's manifest in a node image. */
  public static final String NETWORK_MANIFEST = "/kind/manifests/default-cni.yaml";

  /** Exists only on machines with cgroup v2. */
  private static final String CGROUP_V2 = "/sys/fs/cgroup/cgroup.controllers";

  private static final List<Component> PROGRAMS =
      List.of(Component.KUBEADM, Component.KUBELET, Component.KUBECTL);

  private static final Duration LOADING = Duration.ofMillis(800);
  private static final Duration INSTALLING = Duration.ofMillis(60);

  private final Function<NodeName, Machine> machines;
  private final Simulation simulation;
  private final Catalogue catalogue;

  /**
   * The releases of one distribution.
   *
   * @param listed some releases, oldest first, with the newest of each minor
   * @param has true if there is such a release
   * @param images the images of a release
   * @param programs the installed files, each with all programs that it contains
   */
  public record Catalogue(
      List<Version> listed,
      Predicate<Version> has,
      Function<Version, List<String>> images,
      Map<Component, List<Component>> programs) {}

  /** Installs releases of kubeadm on these machines. */
  public SimulatedReleases(Function<NodeName, Machine> machines, Simulation simulation) {
    this(machines, simulation, ofKubeadm());
  }

  /** Installs the releases of a distribution on these machines. */
  public SimulatedReleases(
      Function<NodeName, Machine> machines, Simulation simulation, Catalogue catalogue) {
    this.machines = machines;
    this.simulation = simulation;
    this.catalogue = catalogue;
  }

  /** The releases of kubeadm. */
  public static Catalogue ofKubeadm() {
    Map<Component, List<Component>> programs = new LinkedHashMap<>();
    PROGRAMS.forEach(program -> programs.put(program, List.of(program)));
    return new Catalogue(
        Releases.known().kubeadm(),
        SimulatedReleases::isOfKubeadm,
        version -> KubeadmImages.of(version).all(),
        programs);
  }

  private static boolean isOfKubeadm(Version version) {
    return Releases.isKubeadm(version) && Releases.known().find(version).isPresent();
  }

  /** Prepares the machine as a new container with that release's node image. */
  public static void prepare(Machine machine, Version version) {
    machine.containers().images().addAll(KubeadmImages.of(version).all());
    machine.containers().images().addAll(KubeadmImages.OF_EVERY_NODE);
    PROGRAMS.forEach(program -> machine.programs().put(program, version));
    machine.files().write(NETWORK_MANIFEST, networkManifest());
    machine.files().write(CGROUP_V2, new byte[0]);
  }

  @Override
  public boolean has(Version version) {
    return catalogue.has().test(version);
  }

  @Override
  public void loadImages(NodeName node, Version version) {
    reach(node, "loading the images of " + version);
    if (!has(version)) {
      throw new IllegalArgumentException(
          "loading images on %s failed: there is no release %s".formatted(node, version));
    }
    List<String> images = catalogue.images().apply(version);
    if (machines.apply(node).containers().images().addAll(images)) {
      pass(LOADING);
    }
    pass(INSTALLING);
  }

  @Override
  public void install(NodeName node, Component program, Version version) {
    List<Component> programs = catalogue.programs().get(program);
    if (programs == null) {
      throw new IllegalArgumentException(
          "%s is not a program of a node; those are %s"
              .formatted(program, catalogue.programs().keySet()));
    }
    if (!has(version)) {
      throw new IllegalStateException(
          "installing %s %s on %s failed: there is no such release"
              .formatted(program, version, node));
    }
    reach(node, "installing " + program + " " + version);
    programs.forEach(each -> machines.apply(node).programs().put(each, version));
    pass(INSTALLING);
  }

  private void reach(NodeName node, String doing) {
    Power power = machines.apply(node).power();
    if (!power.on() || power.paused()) {
      throw new NodeUnreachable(
          node, doing, "the machine does not answer", new IllegalStateException("gone"));
    }
  }

  private void pass(Duration usual) {
    simulation.sleep(simulation.random().about(usual));
  }

  private static byte[] networkManifest() {
    try (InputStream manifest = SimulatedReleases.class.getResourceAsStream("default-cni.yaml")) {
      if (manifest == null) {
        throw new IllegalStateException("the build leaves out default-cni.yaml");
      }
      return manifest.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("default-cni.yaml cannot be read", e);
    }
  }
}
