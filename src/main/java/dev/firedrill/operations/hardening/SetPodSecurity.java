package dev.firedrill.operations.hardening;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.ObjectChange;
import dev.firedrill.review.PodSecurity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Labels a namespace for the modes warn and audit, and optionally for enforce. */
public record SetPodSecurity(String namespace, String level, boolean enforce, boolean force)
    implements Operation {
  @Override
  public List<String> changes() {
    return List.of(
        "namespace %s %s pods that do not meet the level %s"
            .formatted(namespace, enforce ? "refuses" : "warns of", level));
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    if (client.namespaces().withName(namespace).get() == null) {
      throw new OperationFailed(
          "setting Pod Security", "the namespace " + namespace, "none", "correct the name");
    }
    ApiObject object = ApiObject.empty("v1", "Namespace");
    ObjectNode labels =
        object.json().putObject("metadata").put("name", namespace).putObject("labels");
    List.of("warn", "audit", "enforce")
        .subList(0, enforce ? 3 : 2)
        .forEach(mode -> labels.put(PodSecurity.LABEL + mode, level));
    return ChangeObjects.make(
        client, new ObjectChange(List.of(object), List.of()), force, changes().get(0));
  }
}
