package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.review.ApiObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How long the pods of each workload took to get ready in the original. In the copy all pods are
 * ready after {@link #IN_THE_COPY}, so that a rehearsal does not wait; durations are converted.
 */
public final class HomeReadiness {

  /** The delay in {@link PodStages}. */
  public static final Duration IN_THE_COPY = Duration.ofMillis(500);

  /** For workloads that ran nowhere yet. */
  private static final Duration UNKNOWN = Duration.ofSeconds(10);

  private final Map<String, Duration> workloads = new HashMap<>();

  private HomeReadiness() {}

  /** Takes the quickest pod of each workload, because others may have been restarted since. */
  public static HomeReadiness of(ClusterObjects cluster) {
    HomeReadiness home = new HomeReadiness();
    Owners owners = new Owners(cluster);
    cluster
        .of("Pod")
        .forEach(
            pod ->
                ready(pod)
                    .ifPresent(
                        duration ->
                            owners
                                .workload(pod)
                                .ifPresent(
                                    name ->
                                        home.workloads.merge(
                                            name,
                                            duration,
                                            (one, other) ->
                                                one.compareTo(other) < 0 ? one : other))));
    return home;
  }

  /** How much longer a pod of that workload takes in the original; never negative. */
  public Duration longerThanInTheCopy(String workload) {
    Duration home = workloads.getOrDefault(workload, UNKNOWN);
    return home.compareTo(IN_THE_COPY) < 0 ? Duration.ZERO : home.minus(IN_THE_COPY);
  }

  private static Optional<Duration> ready(ApiObject pod) {
    String started = pod.status().path("startTime").asText();
    for (JsonNode condition : pod.status().path("conditions")) {
      if (condition.path("type").asText().equals("Ready")
          && condition.path("status").asText().equals("True")
          && !started.isEmpty()) {
        Instant ready = Instant.parse(condition.path("lastTransitionTime").asText());
        return Optional.of(Duration.between(Instant.parse(started), ready));
      }
    }
    return Optional.empty();
  }
}
