package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files that a component reads and that kubeadm does not create, such as an audit policy. */
final class NamedFiles {

  private static final String FLAG = ".*(file|config|-key|-certificate|-authority)";

  private static final String OF_KUBEADM =
      ".*/((ca|sa|apiserver.*|front-proxy-.*|server|peer)\\.(crt|key|pub)|(controller-manager|scheduler)\\.conf)";

  /** The keys with a file in kubeconfigs, and in the configuration of admission and of webhooks. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\b(?:path|kubeconfig|kubeConfigFile|tokenFile|certificate-authority|client-certificate"
              + "|client-key|caBundle|clientCert|clientKey)\"?: *[\"']?([\\w./-]{1,250})(?=[\"',}\\s]|$)");

  private NamedFiles() {}

  /** The files that flags name, as paths on the node. */
  static Stream<String> of(StaticPod pod) {
    return inContainer(pod).map(pod::onNode).distinct();
  }

  /**
   * The contents of those files, and of the files that they name, by their paths on the node.
   *
   * @param read returns the content of a path on the node; empty if it is no file
   */
  static Map<String, byte[]> read(StaticPod pod, Function<String, Optional<byte[]>> read) {
    Map<String, byte[]> found = new LinkedHashMap<>();
    inContainer(pod).forEach(path -> follow(Path.of(path), pod, read, found));
    return found;
  }

  /** Reads them from the node. */
  static Map<String, byte[]> on(NodeShell node, StaticPod pod) {
    return read(
        pod,
        path ->
            Optional.of(path).filter(file -> RequiredCommand.isFile(node, file)).map(node::read));
  }

  private static void follow(
      Path file,
      StaticPod pod,
      Function<String, Optional<byte[]>> read,
      Map<String, byte[]> found) {
    String onNode = pod.onNode(file.normalize().toString());
    if (found.containsKey(onNode)) {
      return;
    }
    read.apply(onNode)
        .ifPresent(
            content -> {
              found.put(onNode, content);
              REFERENCE
                  .matcher(new String(content, StandardCharsets.UTF_8))
                  .results()
                  .forEach(each -> follow(file.resolveSibling(each.group(1)), pod, read, found));
            });
  }

  private static Stream<String> inContainer(StaticPod pod) {
    Map<String, String> manual = ManualFlags.of(pod);
    return pod.flags().keySet().stream()
        .sorted()
        .filter(flag -> flag.matches(FLAG))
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
