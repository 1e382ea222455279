package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.machine.ContainerSpec;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.program.PlainProgram;
import dev.firedrill.backend.simulated.program.Programs;
import dev.firedrill.model.Sha256;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The static pods of RKE2. A start of the service replaces them only if their release or their
 * files have changed.
 */
record StaticPods(Machine machine) {

  private static final Layout LAYOUT = Layout.RKE2;
  private static final String BUILD = "-build0";
  private static final Set<String> NAMES =
      Set.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-proxy");
  private static final String MANIFEST =
      """
    apiVersion: v1
    kind: Pod
    metadata:
      name: %1$s
      namespace: kube-system
      labels: {component: %1$s, tier: control-plane}
    spec:
      hostNetwork: true
      containers:
        - name: %1$s
          image: %2$s
          command: ["%3$s"]
          env: [{name: FILE_HASH, value: "%4$s"}]
    """;

  /** The image of etcd, and the one image of all components of Kubernetes. */
  static List<String> images(Version release) {
    return List.of(
        "rancher/hardened-etcd:v" + Releases.known().images(release).etcd() + BUILD,
        "rancher/hardened-kubernetes:" + release.toString().replace('+', '-') + BUILD);
  }

  /** Lets these images run the program that their container names. */
  static void register(Programs programs) {
    programs.register(
        "hardened-kubernetes",
        (machine, spec, ended) ->
            programs.start(
                machine,
                upstream(spec, Programs.tag(spec.image()).replace("-rke2", "+rke2")),
                ended));
    programs.register(
        "hardened-etcd",
        (machine, spec, ended) -> {
          // The configuration of etcd is in its data folder, and is lost with it.
          if (!machine.files().exists(LAYOUT.etcdName())) {
            ended.accept("open " + LAYOUT.etcd() + "/config: no such file or directory");
            return new PlainProgram(() -> {});
          }
          return programs.start(
              machine, upstream(spec, Programs.tag(spec.image()).substring(1)), ended);
        });
  }

  private static ContainerSpec upstream(ContainerSpec spec, String tag) {
    return new ContainerSpec(
        spec.namespace(),
        spec.pod(),
        spec.podUid(),
        spec.name(),
        spec.name() + ":" + tag.replace(BUILD, ""),
        spec.command(),
        spec.address());
  }

  /** Writes the manifest for that command, unless the pod is still there. */
  void add(List<String> command) {
    String name = command.get(0);
    String file = machine.places().staticPods() + "/" + name + ".yaml";
    if (!machine.files().exists(file)) {
      machine
          .files()
          .write(
              file,
              MANIFEST.formatted(
                  name,
                  images(release()).get(name.equals("etcd") ? 0 : 1),
                  String.join("\", \"", command),
                  digest()));
    }
  }

  /**
   * Removes the pods of another release, of other certificates, or of another etcd member
   * (rke2#4712).
   */
  void removeOutdated() {
    String digest = digest();
    if (machine.files().below(machine.places().staticPods()).stream()
        .anyMatch(file -> !machine.files().text(file).orElse("").contains(digest))) {
      removeAll();
    }
  }

  /** Stops the pods and deletes their manifests. The kubelet must not run. */
  void removeAll() {
    machine.files().delete(machine.places().staticPods());
    machine.containers().all().stream()
        .filter(each -> NAMES.contains(each.spec().name()))
        .forEach(machine.containers()::remove);
  }

  private Version release() {
    return LAYOUT
        .units()
        .flatMap(unit -> machine.units().process(unit).stream())
        .findFirst()
        .orElseThrow()
        .version();
  }

  private String digest() {
    String inputs =
        Stream.concat(
                machine.files().below(LAYOUT.tls()).stream(),
                Stream.of(LAYOUT.etcdName(), LAYOUT.agent() + "/client-kube-proxy.crt"))
            .map(file -> machine.files().text(file).orElse(""))
            .collect(Collectors.joining());
    return Sha256.hex((release() + inputs).getBytes(StandardCharsets.UTF_8));
  }
}
