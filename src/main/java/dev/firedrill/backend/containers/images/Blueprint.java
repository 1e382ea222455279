package dev.firedrill.backend.containers.images;

import dev.firedrill.model.Version;
import dev.firedrill.release.ReleaseImages;
import dev.firedrill.release.Releases;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists the artifacts that the images of given releases need. */
final class Blueprint {

  /** The tag of images that do not belong to a Kubernetes release. */
  private static final String GENERATION = "1";

  private static final String UPSTREAM = "registry.k8s.io/";

  /** The prefix of the images that k3s pulls for its pods. containerd adds the registry. */
  private static final String MIRRORED = "rancher/mirrored-";

  private static final List<String> CONTROL_PLANE =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private final ImageSources sources;
  private final String go;
  private final DebianImage base;
  private final BuiltImage networkTools;
  private final BuiltImage flannel;
  private final BuiltImage workload;
  private final BuiltImage machine;

  /**
   * Reads and digests the inputs that all releases share.
   *
   * @param sources the folder {@code clusters/images}
   * @param go the version of the Go compiler, an input of every compiled program
   */
  Blueprint(ImageSources sources, String go) {
    this.sources = sources;
    this.go = go;
    base = debian("base");
    networkTools = image("firedrill/network-tools:" + GENERATION, "network-tools", List.of(base));
    flannel = flannel();
    workload = workload();
    machine = machine();
  }

  /** The load balancer, then a node image for each release. */
  List<Image> images(List<Version> versions) {
    List<Image> images = new ArrayList<>();
    images.add(
        image(
            "firedrill/load-balancer:" + GENERATION,
            "load-balancer",
            List.of(
                DebianImage.of(
                    "firedrill/load-balancer-root:" + GENERATION,
                    sources.path("debian/build"),
                    sources.path("load-balancer/packages")))));
    versions.stream().map(this::node).forEach(images::add);
    return images;
  }

  /** kind, which no image contains. */
  Program kind() {
    return program("kind", sources.component("kind"));
  }

  /** What a copy of a cluster runs: kwok, and each release with its etcd. */
  List<Program> programs(List<Version> versions) {
    Set<Program> programs = new LinkedHashSet<>();
    programs.add(program("kwok", sources.component("kwok")));
    for (Version version : versions) {
      programs.add(program("kubernetes", version.toString()));
      programs.add(program("etcd", Releases.known().images(version).etcdVersion().toString()));
    }
    return List.copyOf(programs);
  }

  private NodeImage node(Version version) {
    if (Releases.isRke2(version)) {
      return rke2Node(version);
    }
    return Releases.isK3s(version) ? k3sNode(version) : kubeadmNode(version);
  }

  /** k3s runs its components from one binary; only its pods need images. */
  private NodeImage k3sNode(Version release) {
    String version = release.toString();
    ReleaseImages images = Releases.known().images(release);
    Program plugin = program("flannelcni", sources.component("flannelcni"));
    BuiltImage k3sMachine =
        BuiltImage.of(
            "firedrill/k3s-machine:" + NodeImage.tagOf(release),
            sources.path("k3s"),
            Map.of("MACHINE", machine.tag()),
            List.of(machine),
            List.of(
                new Part(program("k3s", version), "k3s", "k3s"),
                new Part(program("etcd", sources.component("etcd")), "etcd", "etcd"),
                new Part(plugin, "flannel", "flannel")));
    String coredns = images.coredns().substring(1);
    return NodeImage.of(
        release,
        k3sMachine,
        List.of(
            single(MIRRORED + "coredns-coredns:" + coredns, "coredns", images.coredns()),
            single(MIRRORED + "pause:" + images.pause(), "pause", images.pause()),
            workload),
        sources.path("k3s-store/store-images"));
  }

  /** The release brings the images of all its pods. */
  private NodeImage rke2Node(Version release) {
    Program files = sources.rke2().program(release, sources.path("rke2-release"));
    BuiltImage rke2Machine =
        BuiltImage.of(
            "firedrill/rke2-machine:" + NodeImage.tagOf(release),
            sources.path("rke2"),
            Map.of("MACHINE", machine.tag()),
            List.of(machine),
            List.of(
                new Part(files, Rke2Programs.PROGRAM, Rke2Programs.PROGRAM),
                new Part(files, Rke2Programs.IMAGES, Rke2Programs.IMAGES),
                new Part(program("etcd", sources.component("etcd")), "etcd", "etcd")));
    return NodeImage.of(
        release, rke2Machine, List.of(workload), sources.path("k3s-store/store-images"));
  }

  private NodeImage kubeadmNode(Version release) {
    ReleaseImages images = Releases.known().images(release);
    List<BuiltImage> contents = new ArrayList<>(kubernetes(release.toString()));
    contents.add(etcd(images));
    contents.add(
        single(UPSTREAM + "coredns/coredns:" + images.coredns(), "coredns", images.coredns()));
    contents.add(single(UPSTREAM + "pause:" + images.pause(), "pause", images.pause()));
    contents.add(flannel);
    contents.add(workload);
    return NodeImage.of(release, machine, contents, sources.path("node-store/store-images"));
  }

  private List<BuiltImage> kubernetes(String version) {
    Program programs = program("kubernetes", version);
    BuiltImage shared =
        BuiltImage.of(
            "firedrill/hyperkube:" + version,
            sources.path("cluster/kubernetes"),
            Map.of(),
            List.of(),
            List.of(new Part(programs, "hyperkube", "hyperkube")));
    List<BuiltImage> images = new ArrayList<>();
    for (String component : CONTROL_PLANE) {
      Map<String, String> arguments = Map.of("KUBERNETES", shared.tag(), "PROGRAM", component);
      images.add(
          BuiltImage.of(
              cluster(UPSTREAM + component + ":" + version),
              sources.path("cluster/component"),
              arguments,
              List.of(shared),
              List.of()));
    }
    images.add(
        BuiltImage.of(
            cluster(UPSTREAM + "kube-proxy:" + version),
            sources.path("cluster/kube-proxy"),
            Map.of("KUBERNETES", shared.tag()),
            List.of(shared, networkTools),
            List.of()));
    return images;
  }

  private BuiltImage etcd(ReleaseImages release) {
    return BuiltImage.of(
        cluster(UPSTREAM + "etcd:" + release.etcd()),
        sources.path("cluster/etcd"),
        Map.of(),
        List.of(),
        List.of(new Part(program("etcd", release.etcdVersion().toString()), "etcd", "bin/etcd")));
  }

  private BuiltImage single(String name, String program, String version) {
    return BuiltImage.of(
        cluster(name),
        sources.path("cluster/" + program),
        Map.of(),
        List.of(),
        List.of(new Part(program(program, version), program, program)));
  }

  private BuiltImage flannel() {
    String version = sources.component("flannel");
    Program daemon = program("flannel", version);
    Program plugin = program("flannelcni", sources.component("flannelcni"));
    return BuiltImage.of(
        cluster("firedrill.dev/flannel:" + version),
        sources.path("cluster/flannel"),
        Map.of(),
        List.of(networkTools),
        List.of(
            new Part(daemon, "flanneld", "flanneld"),
            new Part(daemon, "install-conf", "install-conf"),
            new Part(plugin, "flannel", "flannel")));
  }

  private BuiltImage workload() {
    Path folder = sources.path("workload");
    Program server = Program.of("workload", GENERATION, List.of(folder), go);
    return BuiltImage.of(
        cluster("firedrill.dev/workload:" + GENERATION),
        folder,
        Map.of(),
        List.of(),
        List.of(new Part(server, "workload", "workload")));
  }

  private BuiltImage machine() {
    Program crictl = program("crictl", sources.component("crictl"));
    return BuiltImage.of(
        "firedrill/machine:" + GENERATION,
        sources.path("node"),
        Map.of(),
        List.of(base),
        List.of(new Part(crictl, "crictl", "crictl")));
  }

  private BuiltImage image(String tag, String folder, List<Image> parents) {
    return BuiltImage.of(tag, sources.path(folder), Map.of(), parents, List.of());
  }

  private DebianImage debian(String folder) {
    return DebianImage.of(
        "firedrill/" + folder + ":" + GENERATION,
        sources.path("debian/build"),
        sources.path(folder + "/packages"));
  }

  private Program program(String name, String version) {
    return Program.of(name, version, sources.pinned(name, version), go);
  }

  /** The image's name in the builder's engine; store-images removes the prefix. */
  private static String cluster(String name) {
    return "firedrill/cluster/" + name;
  }

  /** The engine for network policies and the KMS plugin, which no image contains. */
  Program addOns() {
    return program("addons", GENERATION);
  }
}
