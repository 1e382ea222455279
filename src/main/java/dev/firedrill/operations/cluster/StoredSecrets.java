package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.OperationContext;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** How API servers store the Secrets of a cluster in etcd. */
public final class StoredSecrets {

  private static final String KEYS = "/registry/secrets/";
  private static final String ENCRYPTED = "k8s:enc:";

  private StoredSecrets() {}

  /** The number of Secrets that an API server has encrypted. */
  public static long encrypted(OperationContext context) {
    return context.cluster().etcd().countValues(KEYS, ENCRYPTED);
  }

  /** True if no Secret is stored as plain text. */
  public static boolean allEncrypted(OperationContext context) {
    return encrypted(context) == context.cluster().etcd().countValues(KEYS, "");
  }

  /** The control plane nodes whose API servers have no encryption configuration. */
  public static List<NodeName> withoutConfiguration(OperationContext context) {
    return context.cluster().topology().controlPlanes().stream()
        .filter(node -> context.distribution().encryption().named(context.shell(node)).isEmpty())
        .toList();
  }

  /** True if no encryption configuration has a key or a KMS plugin any more. */
  public static boolean isSwitchedOff(OperationContext context) {
    return context.cluster().topology().controlPlanes().stream()
        .map(context::shell)
        .flatMap(
            shell ->
                context
                    .distribution()
                    .encryption()
                    .named(shell)
                    .flatMap(file -> RequiredCommand.readIfPresent(shell, file))
                    .stream())
        .noneMatch(
            file -> new String(file, StandardCharsets.UTF_8).matches("(?s).*\\b(keys|kms)\\b.*"));
  }
}
