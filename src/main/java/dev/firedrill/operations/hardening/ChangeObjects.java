package dev.firedrill.operations.hardening;

import dev.firedrill.history.StepAdvice;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.review.AccessChange;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.AuditedRequests;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.NetworkReview;
import dev.firedrill.review.ObjectChange;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.review.PodSecurity;
import dev.firedrill.review.Review;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies or deletes manifests. Refuses if the forecast for access, Pod Security or connections has
 * a blocker, unless it is forced.
 */
public record ChangeObjects(String manifests, boolean delete, boolean force) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("the objects in the file are " + (delete ? "deleted" : "created or replaced"));
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    List<ApiObject> objects = objects(client);
    ObjectChange change =
        delete ? new ObjectChange(List.of(), objects) : new ObjectChange(objects, List.of());
    return make(
        client,
        change,
        force,
        "%d objects are %s".formatted(objects.size(), delete ? "deleted" : "applied"));
  }

  private List<ApiObject> objects(KubernetesClient client) {
    try {
      return client
          .load(new ByteArrayInputStream(manifests.getBytes(StandardCharsets.UTF_8)))
          .items()
          .stream()
          .map(client.getKubernetesSerialization()::asJson)
          .map(ApiObject::parse)
          .toList();
    } catch (RuntimeException invalid) {
      throw new OperationFailed(
          "reading the file",
          "manifests",
          String.valueOf(invalid.getMessage()),
          "correct the file; nothing was changed");
    }
  }

  static String make(KubernetesClient client, ObjectChange change, boolean force, String result) {
    Review review = new Review();
    review.findings().addAll(change.applyTo(client, true));
    Proof.requireNoBlocker(review, "checking the manifests", "correct them; nothing was changed");
    ObjectSet before = ObjectSet.read(client);
    ObjectSet after = before.after(change);
    new AccessChange(before, after, AuditedRequests.NONE, Optional.empty()).addTo(review);
    new PodSecurity(client).forecast(before, after, review);
    new NetworkReview(after).compare(new NetworkReview(before), review);
    if (!force) {
      Proof.requireNoBlocker(
          review,
          "checking what the change breaks",
          "correct the change, or add \"force: true\" to see the damage; nothing was changed");
    }
    Proof.requireNoBlocker(
        new Review(change.applyTo(client, false), List.of()),
        "applying the manifests",
        "correct them, and run the step again");
    return StepAdvice.append(
        result,
        Stream.of(Severity.values()).flatMap(each -> review.sentences(each).stream()).toList());
  }
}
