package dev.firedrill.backend.remote;

import dev.firedrill.model.PemKey;
import dev.firedrill.ports.ApiProblem;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Reads the kubeconfig of a user. */
public final class KubeconfigFile {

  private KubeconfigFile() {}

  /**
   * Returns the configuration for a client.
   *
   * @param context the name of a context; null for the current one
   * @throws IOException if the file cannot be read, or has no such context
   */
  public static Config read(Path kubeconfig, @Nullable String context) throws IOException {
    Config config;
    try {
      config = Config.fromKubeconfig(context, kubeconfig.toFile());
    } catch (RuntimeException invalid) {
      // Its message can quote the file.
      throw new IOException(
          kubeconfig
              + (Files.isReadable(kubeconfig)
                  ? " is not a kubeconfig, or its credentials are not available"
                  : " is not a readable file"));
    }
    if (config.getCurrentContext() == null) {
      throw new IOException(
          "--kubeconfig: %s has no context %s"
              .formatted(kubeconfig, context == null ? "for \"current-context\"" : context));
    }
    config.setRequestRetryBackoffLimit(2);
    byte[] key =
        config.getClientKeyData() != null
            ? Base64.getDecoder().decode(config.getClientKeyData())
            : config.getClientKeyFile() != null
                ? Files.readAllBytes(Path.of(config.getClientKeyFile()))
                : new byte[0];
    // The client finds out only the algorithm of keys in their old forms.
    PemKey.read(key).map(PrivateKey::getAlgorithm).ifPresent(config::setClientKeyAlgo);
    return config;
  }

  /** What is wrong if the cluster of that file refuses a request, and what to do next. */
  public static String problem(Path kubeconfig, KubernetesClientException refused) {
    return "reading the cluster with %s: %s. Next: check that \"kubectl --kubeconfig %s get nodes\" works; nothing was changed"
        .formatted(kubeconfig, ApiProblem.of(refused), kubeconfig);
  }
}
