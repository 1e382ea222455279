package dev.firedrill.operations.hardening;

import dev.firedrill.history.StepAdvice;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.review.CapacityPlan;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.review.Review;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fails if the requests at peak are above 70 %, or do not fit after the loss of a node or a zone.
 */
public record CheckCapacity() implements Operation {
  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    Review review = new Review();
    new CapacityPlan(ObjectSet.read(client)).addTo(review);
    List<String> problems =
        Stream.of(Severity.BLOCKER, Severity.WARNING)
            .flatMap(each -> review.sentences(each).stream())
            .toList();
    if (!problems.isEmpty()) {
      throw new OperationFailed(
          "checking the capacity",
          "room for the peak and for a loss",
          String.join(". ", problems),
          "add capacity before the next drain");
    }
    return StepAdvice.append(
        "requested CPU, memory and pods: "
            + review.tables().get(0).rows().stream()
                .map(
                    row ->
                        "%s (%s)"
                            .formatted(String.join(", ", row.subList(1, row.size())), row.get(0)))
                .collect(Collectors.joining("; ")),
        review.sentences(Severity.NOTE));
  }
}
