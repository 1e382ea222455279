package dev.firedrill.operations.hardening;

import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.review.Permission;
import dev.firedrill.review.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.regex.Pattern;

/** Asks the API server whether a user may do something, as {@code kubectl auth can-i} does. */
public record VerifyAccess(String user, Permission permission, boolean refused)
    implements Operation {
  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    Subject subject = new Subject(user, false);
    String group = permission.group();
    String version =
        group.isEmpty()
            ? "/api/v1"
            : "/apis/"
                + client.getApiGroups().getGroups().stream()
                    .filter(each -> each.getName().equals(group))
                    .map(each -> each.getPreferredVersion().getGroupVersion())
                    .findFirst()
                    .orElse(group);
    // A misspelled resource would be refused too.
    if (!String.valueOf(client.raw(version))
        .matches("(?s).*\"name\": ?\"%s\".*".formatted(Pattern.quote(permission.resource())))) {
      throw new OperationFailed(
          "verifying " + permission,
          "a resource that the API serves",
          "none",
          "write the plural with its group, for example deployments.apps");
    }
    return Proof.await(
        context,
        permission + " as " + subject,
        refused ? "refused" : "allowed",
        () -> subject.may(client, permission) ? "allowed" : "refused",
        "correct its roles and bindings");
  }
}
