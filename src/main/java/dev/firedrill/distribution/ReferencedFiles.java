package dev.firedrill.distribution;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads configuration files, and the files that they name. */
public final class ReferencedFiles {

  /** The keys with a file in kubeconfigs, and in the settings of admission and registries. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\b(path|kubeconfig|kubeConfigFile|tokenFile|certificate-authority|client-certificate"
              + "|client-key|caBundle|clientCert|clientKey|ca_file|cert_file|key_file)"
              + "\"?: *[\"']?([\\w./-]{1,250})(?=[\"',}\\s]|$)");

  private ReferencedFiles() {}

  /** True if a component of Kubernetes reads the file that a flag with this name has as value. */
  public static boolean isInput(String flag) {
    return flag.matches("(?!log-file|lock-file).*(file|config|-key|-certificate|-authority)");
  }

  /**
   * The contents by path. A path that is no file is left out.
   *
   * @param read returns the content of a path; empty if it is no file
   */
  public static Map<String, byte[]> read(
      Stream<String> paths, Function<String, Optional<byte[]>> read) {
    Map<String, byte[]> found = new LinkedHashMap<>();
    paths.forEach(path -> follow(Path.of(path), read, found));
    return found;
  }

  /**
   * The paths, and the files that the program reads because these name them. The key {@code path}
   * also has other meanings, so it counts only in the settings of admission. Comments do not count.
   *
   * @param read returns the content of a path; empty if it is no file
   */
  public static Stream<String> required(
      List<String> paths, Function<String, Optional<byte[]>> read) {
    Set<String> required = new LinkedHashSet<>(paths);
    Deque<String> unread = new ArrayDeque<>(required);
    while (!unread.isEmpty()) {
      String file = unread.remove();
      String text =
          new String(read.apply(file).orElse(new byte[0]), StandardCharsets.UTF_8)
              .replaceAll("#.*", "");
      REFERENCE
          .matcher(text)
          .results()
          .filter(each -> !each.group(1).equals("path") || text.contains("AdmissionConfiguration"))
          .filter(each -> !each.group(2).equals("null"))
          .map(each -> Path.of(file).resolveSibling(each.group(2)).normalize().toString())
          .filter(required::add)
          .forEach(unread::add);
    }
    return required.stream();
  }

  /**
   * The absolute paths in the value of a flag. An SNI certificate has host names after a colon.
   *
   * @param folder the working directory of the component
   */
  public static Stream<String> inFlag(Map.Entry<String, String> flag, String folder) {
    return flag.getKey().matches("runtime-config|.*profile")
        ? Stream.empty()
        : Stream.of(flag.getValue().replaceFirst(":.*", "").split(","))
            .filter(path -> !path.matches("|true|false"))
            .map(path -> Path.of(folder).resolve(path).normalize().toString());
  }

  /** The content of a path on the node; empty if it is no regular file. */
  public static Function<String, Optional<byte[]>> on(NodeShell node) {
    return path ->
        Optional.of(path).filter(file -> RequiredCommand.isFile(node, file)).map(node::read);
  }

  /** The same, without the files of private keys and tokens. */
  public static Function<String, Optional<byte[]>> withoutKeys(NodeShell node) {
    return path -> path.matches(".*\\.(key|csv)") ? Optional.empty() : on(node).apply(path);
  }

  private static void follow(
      Path file, Function<String, Optional<byte[]>> read, Map<String, byte[]> found) {
    String path = file.normalize().toString();
    if (found.containsKey(path)) {
      return;
    }
    read.apply(path)
        .ifPresent(
            content -> {
              found.put(path, content);
              REFERENCE
                  .matcher(new String(content, StandardCharsets.UTF_8))
                  .results()
                  .forEach(each -> follow(file.resolveSibling(each.group(2)), read, found));
            });
  }
}
