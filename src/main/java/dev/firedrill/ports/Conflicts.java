package dev.firedrill.ports;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;

/** Writes objects whose status a controller can change at the same moment. */
public final class Conflicts {

  private static final int ATTEMPTS = 20;

  private Conflicts() {}

  /**
   * Repeats an update after a conflict, as {@code retry.RetryOnConflict} of client-go does.
   *
   * @param update reads the object, or its resource version, and writes it
   * @throws KubernetesClientException after another error, or the last conflict
   */
  public static void retry(Runnable update) {
    for (int attempt = 1; ; attempt++) {
      try {
        update.run();
        return;
      } catch (KubernetesClientException e) {
        if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }
}
