package dev.firedrill.operations.hardening;

import dev.firedrill.operations.cluster.EncryptSecrets;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** Writes every Secret again, so that it has the first key. */
public record RewriteSecrets() implements Operation {
  @Override
  public List<String> changes() {
    return List.of("every Secret is written again");
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    List<Secret> secrets = client.secrets().inAnyNamespace().list().getItems();
    secrets.forEach(secret -> EncryptSecrets.writeAgain(client, secret));
    return secrets.size() + " Secrets were written again";
  }
}
