package dev.firedrill.operations.hardening;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates a Secret through each API server. Its log must have the request, and not the content. */
public record VerifyAuditLog(boolean absent, boolean rotated) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("temporary Secrets test the audit log");
  }

  @Override
  public String run(OperationContext context) {

    List<String> results = new ArrayList<>();
    for (NodeName node : context.cluster().topology().controlPlanes()) {
      Secret secret = VerifyEncryption.probe(node + "-" + context.now().toEpochMilli());
      KubernetesClient direct = context.cluster().kubernetes().clientOf(node);
      direct.resource(secret).create();
      direct.resource(secret).delete();
      results.add(
          Proof.await(
              context,
              "a new Secret in the audit log on " + node,
              absent ? "not recorded" : "recorded without its content",
              () ->
                  !has(context, node, secret.getMetadata().getName())
                      ? "not recorded"
                      : has(context, node, secret.getData().get("probe"))
                          ? "recorded with its content"
                          : "recorded without its content",
              "run enable-audit-log with a policy whose first rule gives Secrets the level Metadata"));
      if (rotated) {
        results.add(
            Proof.await(
                context,
                "the audit log on " + node,
                "rotated",
                () -> files(context, node) > 1 ? "rotated" : "one file or none",
                "run enable-audit-log with fewer megabytes, or check later"));
      }
    }
    return String.join("; ", results);
  }

  private static long files(OperationContext context, NodeName node) {
    NodeShell shell = context.shell(node);
    return context.distribution().auditLog().file(shell).map(Path::of).stream()
        .flatMap(
            file ->
                shell
                    .run(Command.of("ls", file.getParent().toString()))
                    .stdout()
                    .lines()
                    .filter(
                        name ->
                            name.startsWith(
                                file.getFileName().toString().replaceFirst("\\.\\w+$", ""))))
        .count();
  }

  /** Also searches the rotated files. */
  private static boolean has(OperationContext context, NodeName node, String text) {
    NodeShell shell = context.shell(node);
    return context
        .distribution()
        .auditLog()
        .file(shell)
        .filter(
            file ->
                shell
                    .run(
                        Command.of(
                            "grep", "-rqF", text, file.substring(0, file.lastIndexOf('/') + 1)))
                    .succeeded())
        .isPresent();
  }
}
