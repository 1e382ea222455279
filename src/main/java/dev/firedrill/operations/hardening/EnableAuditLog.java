package dev.firedrill.operations.hardening;

import dev.firedrill.distribution.AuditLog;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.cluster.StartControlPlane;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;

/** Lets every API server write an audit log. It keeps 10 rotated files for 30 days. */
public record EnableAuditLog(String policy, int megabytes) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("API servers restart one at a time, and then write an audit log");
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    AuditLog log = context.distribution().auditLog();
    log.note(client, megabytes);
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      NodeShell shell = context.shell(node);
      log.enable(shell, policy, megabytes);
      context.await(
          new Condition<>(
              "restarted",
              "the API server on node " + node,
              () -> Poll.when(log.isCurrent(shell), () -> "not running, or started earlier"),
              "check the policy; crictl logs shows its error"),
          Duration.ofMinutes(3));
      context.await(
          StartControlPlane.serving(context.cluster().kubernetes(), node), Duration.ofMinutes(3));
    }
    return "every API server writes an audit log";
  }
}
