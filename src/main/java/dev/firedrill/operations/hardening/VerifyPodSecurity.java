package dev.firedrill.operations.hardening;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.review.PodSecurity;
import dev.firedrill.review.Review;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/**
 * Proves with dry runs that a namespace enforces exactly this level, and admits new pods of its
 * workloads.
 */
public record VerifyPodSecurity(String namespace, String level) implements Operation {
  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    PodSecurity admission = new PodSecurity(client);
    String result =
        Proof.await(
            context,
            "the level that namespace %s enforces".formatted(namespace),
            level,
            () -> enforced(admission),
            "run set-pod-security with \"enforce: true\"");
    Review review = new Review();
    ObjectSet.read(client).workloads().stream()
        .filter(each -> each.namespace().equals(namespace))
        .forEach(
            each ->
                admission.refusal(each).ifPresent(why -> PodSecurity.refused(each, why, review)));
    Proof.requireNoBlocker(
        review, "verifying the workloads in " + namespace, "correct them before the next drain");
    return result;
  }

  /** Tries a pod with the processes of its node, then an ordinary one. */
  private String enforced(PodSecurity admission) {
    for (String candidate : List.of("privileged", "baseline")) {
      ObjectNode pod = ApiObject.parse("{}").json();
      pod.putObject("metadata").put("name", "firedrill-misuse");
      pod.putObject("spec")
          .put("hostPID", candidate.equals("privileged"))
          .putArray("containers")
          .addObject()
          .put("name", "misuse")
          .put("image", "none");
      String answer = admission.refusal(namespace, pod).orElse(candidate);
      if (!answer.contains("PodSecurity")) {
        return answer;
      }
    }
    return "restricted";
  }
}
