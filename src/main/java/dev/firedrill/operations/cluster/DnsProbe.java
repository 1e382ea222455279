package dev.firedrill.operations.cluster;

import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;

/** Resolves a name with the cluster DNS, in a temporary pod. */
final class DnsProbe {

  static final String NAME = "kubernetes.default.svc.cluster.local";
  private static final String NAMESPACE = "default";
  private static final String POD = "firedrill-dns-probe";
  private static final String IMAGE = "firedrill.dev/workload:1";
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final OperationContext context;
  private final KubernetesClient client;

  /**
   * The result of the lookup.
   *
   * @param resolved true if the pod got an address
   * @param text the log of the pod, or the reason of a failure
   */
  record Answer(boolean resolved, String text) {}

  DnsProbe(OperationContext context, KubernetesClient client) {
    this.context = context;
    this.client = client;
  }

  Answer ask() {
    remove();
    try {
      client.resource(pod()).create();
      String phase = context.await(ended(), LIMIT);
      String log = client.pods().inNamespace(NAMESPACE).withName(POD).getLog().strip();
      return new Answer(phase.equals("Succeeded"), log);
    } catch (WaitTimeout waited) {
      return new Answer(false, waited.getMessage());
    } finally {
      remove();
    }
  }

  /** Also deletes the pod of a killed run. */
  private void remove() {
    client.pods().inNamespace(NAMESPACE).withName(POD).withGracePeriod(0).delete();
    context.await(
        new Condition<>(
            "deleted",
            "pod " + NAMESPACE + "/" + POD,
            () ->
                Poll.when(
                    client.pods().inNamespace(NAMESPACE).withName(POD).get() == null,
                    () -> "it still exists")),
        LIMIT);
  }

  private Condition<String> ended() {
    return new Condition<>(
        "ended",
        "pod " + NAMESPACE + "/" + POD,
        () -> {
          Pod pod = client.pods().inNamespace(NAMESPACE).withName(POD).get();
          String phase = pod == null ? "deleted" : pod.getStatus().getPhase();
          return phase.equals("Succeeded") || phase.equals("Failed")
              ? new Poll.Done<>(phase)
              : new Poll.Pending<>(phase);
        });
  }

  private static Pod pod() {
    return new PodBuilder()
        .withNewMetadata()
        .withName(POD)
        .withNamespace(NAMESPACE)
        .endMetadata()
        .withNewSpec()
        .withRestartPolicy("Never")
        .addNewToleration() // in a cluster without worker nodes
        .withKey("node-role.kubernetes.io/control-plane")
        .withOperator("Exists")
        .endToleration()
        .addNewContainer()
        .withName("probe")
        .withImage(IMAGE)
        .withImagePullPolicy("Never")
        .withArgs("lookup", NAME)
        .endContainer()
        .endSpec()
        .build();
  }
}
