package dev.firedrill.operations.hardening;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.KubernetesAccess;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Proves with a raw read of etcd that every Secret has this key, also a new one from each API
 * server, and that each can read all.
 */
public record VerifyEncryption(String name) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("temporary Secrets test the encryption");
  }

  @Override
  public String run(OperationContext context) {

    Map<NodeName, KeyRing> rings = KeyRing.ofAll(context);
    KubernetesAccess api = context.cluster().kubernetes();
    try {
      rings
          .keySet()
          .forEach(node -> api.clientOf(node).resource(probe(node.value())).serverSideApply());
      return Proof.await(
          context,
          "the Secrets in etcd without the key " + name,
          "0",
          () -> {
            rings.keySet().forEach(node -> api.clientOf(node).secrets().inAnyNamespace().list());
            return String.valueOf(
                context.cluster().etcd().countValues(KeyRing.SECRETS, "")
                    - rings.values().iterator().next().stored(context, name));
          },
          "run use-encryption-key and rewrite-secrets");
    } finally {
      rings.keySet().forEach(node -> api.client().resource(probe(node.value())).delete());
    }
  }

  static Secret probe(String name) {
    return new SecretBuilder()
        .withNewMetadata()
        .withName("firedrill-probe-" + name)
        .withNamespace("default")
        .endMetadata()
        .addToData(
            "probe", Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)))
        .build();
  }
}
