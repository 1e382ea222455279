package dev.firedrill.distribution;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads configuration files, and the files that they name. */
public final class ReferencedFiles {

  /** The keys with a file in kubeconfigs, and in the settings of admission and registries. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\b(?:path|kubeconfig|kubeConfigFile|tokenFile|certificate-authority|client-certificate"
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
                  .forEach(each -> follow(file.resolveSibling(each.group(1)), read, found));
            });
  }
}
