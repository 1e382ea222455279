package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.model.Machine;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The flags, volumes and files that an operator gave a control plane node, from its backup.
 *
 * @param files the configuration of the node, by path
 */
record SavedSettings(Map<String, byte[]> files, Machine machine) {
  static final List<String> PROGRAMS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  private Stream<StaticPod> pods() {
    return PROGRAMS.stream()
        .map(program -> KubeadmFiles.MANIFESTS + "/" + program + ".yaml")
        .filter(files::containsKey)
        .map(path -> StaticPod.parse(path, files.get(path)));
  }

  /** Writes the files that the flags name, and the operator's own static pods. */
  void writeFiles(NodeShell node) {
    files.keySet().stream()
        .filter(StaticPod::isOther)
        .forEach(path -> RequiredCommand.writePrivate(node, path, files.get(path)));
    pods()
        .map(pod -> NamedFiles.read(pod, path -> Optional.ofNullable(files.get(path))))
        .forEach(
            named ->
                named.forEach(
                    (path, content) -> RequiredCommand.writePrivate(node, path, content)));
  }

  /** Adds the settings to the documents for {@code kubeadm init}. */
  String addTo(String documents) {
    return Stream.of(documents.split("(?m)^---\n"))
        .map(
            document ->
                document.contains("kind: ClusterConfiguration") && !files.isEmpty()
                    ? extended(document)
                    : document)
        .collect(Collectors.joining("---\n"));
  }

  /** All control plane nodes use this configuration, so it gets no flag with the address of one. */
  private String extended(String document) {
    StoredConfiguration cluster = StoredConfiguration.parse(document);
    for (StaticPod pod : pods().toList()) {
      String program = pod.container().getName();
      ManualFlags.of(pod).entrySet().stream()
          .filter(flag -> !flag.getValue().equals(machine.address()))
          .forEach(
              flag ->
                  cluster.withArgument(
                      program,
                      flag.getKey(),
                      flag.getValue().isEmpty() ? "true" : flag.getValue()));
      ManualFields.volumes(pod).forEach(volume -> cluster.withVolume(program, volume));
    }
    return cluster.yaml();
  }
}
