package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.ports.NodeShell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The files that a component reads and that kubeadm does not create, such as an audit policy. */
final class NamedFiles {

  private static final String OF_KUBEADM =
      ".*/((ca|sa|apiserver.*|front-proxy-.*|server|peer)\\.(crt|key|pub)|(controller-manager|scheduler)\\.conf)";

  private NamedFiles() {}

  /** The files that the components of the node need from its disk, and that are not there. */
  static List<String> missingOn(NodeShell node) {
    return SavedSettings.PROGRAMS.stream()
        .flatMap(program -> StaticPod.find(node, program).stream())
        .flatMap(
            pod ->
                ReferencedFiles.required(
                        inContainer(pod).toList(),
                        path -> ReferencedFiles.withoutKeys(node).apply(pod.onNode(path)))
                    .flatMap(path -> pod.mountedFrom(path).stream()))
        .distinct()
        .filter(file -> !RequiredCommand.exists(node, file))
        .toList();
  }

  /**
   * The contents of the files that flags name, and of the files that they name, by their paths on
   * the node.
   *
   * @param read returns the content of a path on the node; empty if it is no file
   */
  static Map<String, byte[]> read(StaticPod pod, Function<String, Optional<byte[]>> read) {
    Map<String, byte[]> found = new LinkedHashMap<>();
    ReferencedFiles.read(inContainer(pod), path -> read.apply(pod.onNode(path)))
        .forEach((path, content) -> found.put(pod.onNode(path), content));
    return found;
  }

  /** Reads them from the node. */
  static Map<String, byte[]> on(NodeShell node, StaticPod pod) {
    return read(pod, ReferencedFiles.on(node));
  }

  private static Stream<String> inContainer(StaticPod pod) {
    Map<String, String> manual = ManualFlags.of(pod);
    return pod.flags().keySet().stream()
        .sorted()
        .filter(ReferencedFiles::isInput)
        .flatMap(
            flag -> {
              List<String> values = pod.values(flag);
              return values.stream()
                  .filter(
                      value ->
                          manual.containsKey(flag)
                              || values.size() > 1
                              || !value.matches(OF_KUBEADM));
            })
        .flatMap(value -> Stream.of(value.split("[,:]")))
        .filter(path -> path.startsWith("/"));
  }
}
