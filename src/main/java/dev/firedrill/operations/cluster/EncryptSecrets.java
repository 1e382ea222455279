package dev.firedrill.operations.cluster;

import dev.firedrill.distribution.Encryption;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * Configures the API servers to encrypt Secrets in etcd ("Encrypting Confidential Data at Rest" in
 * the Kubernetes documentation). Every API server must always be able to read every Secret. So
 * there are three phases: all API servers get the key for reading, all of them encrypt with it, and
 * every Secret is written again. A cluster with one control plane node skips the first phase.
 *
 * <p>From then on, a backup without the encryption configuration cannot restore the Secrets.
 */
public record EncryptSecrets() implements Operation {

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;

  @Override
  public List<String> changes() {
    return List.of(
        "every API server encrypts Secrets with a key that is stored on every control plane node",
        "API servers restart one at a time, twice if there are several, and every Secret is written"
            + " again");
  }

  @Override
  public String run(OperationContext context) {
    List<NodeName> nodes = context.cluster().topology().controlPlanes();
    Encryption encryption = context.distribution().encryption();
    byte[] own =
        EncryptionState.on(context, nodes)
            .orElseGet(() -> encryption.generate(context.shell(nodes.get(0))));
    if (nodes.size() > 1) {
      configure(context, nodes, encryption.reading(own), false);
    }
    KubernetesClient client = context.cluster().kubernetes().client();
    encryption.note(client, encryption.file(context.shell(nodes.get(0))));
    configure(context, nodes, encryption.encrypting(own), true);
    List<Secret> secrets = client.secrets().inAnyNamespace().list().getItems();
    secrets.forEach(secret -> writeAgain(client, secret));
    return "API servers on %s encrypt Secrets; %d Secrets were written again"
        .formatted(nodes, secrets.size());
  }

  /**
   * Waits until every API server has started with a configuration, and writes it where necessary.
   *
   * @param exactly true if the file must be equal; otherwise any configuration with this key counts
   */
  public static void configure(
      OperationContext context, List<NodeName> nodes, byte[] configuration, boolean exactly) {
    Encryption encryption = context.distribution().encryption();
    for (NodeName node : nodes) {
      NodeShell shell = context.shell(node);
      if (!encryption.hasRead(shell)
          || exactly
              && !Arrays.equals(
                  shell.read(encryption.named(shell).orElseGet(() -> encryption.file(shell))),
                  configuration)) {
        write(context, node, configuration);
      }
      context.await(StartControlPlane.serving(context.cluster().kubernetes(), node), LIMIT);
    }
  }

  /** Writes the file even if it exists: only a later start has certainly read it. */
  private static void write(OperationContext context, NodeName node, byte[] configuration) {
    Encryption encryption = context.distribution().encryption();
    NodeShell shell = context.shell(node);
    shell.write(
        encryption.named(shell).orElseGet(() -> encryption.file(shell)), configuration, "0600");
    encryption.use(shell);
    context.await(
        new Condition<>(
            "started after its encryption configuration was written",
            "the API server on node " + node,
            () -> Poll.when(encryption.hasRead(shell), () -> "not running, or started earlier")),
        LIMIT);
  }

  /** Ignores a conflict: if another client has changed the Secret, it is already encrypted. */
  public static void writeAgain(KubernetesClient client, Secret secret) {
    try {
      client.resource(secret).update();
    } catch (KubernetesClientException e) {
      if (e.getCode() != NOT_FOUND && e.getCode() != CONFLICT) {
        throw e;
      }
    }
  }
}
