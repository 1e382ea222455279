package dev.firedrill.operations.hardening;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.Encryption;
import dev.firedrill.model.DnsLabel;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Gives every API server the same new key for reading. No Secret uses it yet. */
public record AddEncryptionKey(String name, String provider) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("API servers restart one at a time, and can then decrypt with the key " + name);
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    Map<NodeName, KeyRing> rings = KeyRing.ofAll(context);
    NodeName first = context.cluster().topology().firstControlPlane();
    if (provider.equals("kms")) {
      rings
          .keySet()
          .forEach(
              node ->
                  Proof.await(
                      context,
                      "the KMS plugin on " + node,
                      "present",
                      () ->
                          RequiredCommand.exists(
                                  context.shell(node), InstallKmsPlugin.socket(context, node))
                              ? "present"
                              : "no socket",
                      "run install-kms-plugin first"));
    }
    String type = name.equals(KeyRing.IDENTITY) ? name : provider;
    if (rings.values().stream().noneMatch(ring -> ring.providers().containsKey(name))) {
      rings.get(first).add(context, first, name, type);
    }
    List<JsonNode> keys =
        rings.values().stream()
            .map(ring -> ring.providers().get(name))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    if (keys.size() > 1 || !keys.get(0).has(type) || !DnsLabel.is(name)) {
      throw new OperationFailed(
          "adding the key " + name,
          "a new name of lower-case letters, digits and hyphens",
          "an invalid name, or another key with this name",
          "choose another name; nothing was changed");
    }
    Encryption encryption = context.distribution().encryption();
    if (encryption.named(context.shell(first)).isEmpty()) {
      encryption.note(client, encryption.file(context.shell(first)));
    }
    rings.forEach(
        (node, ring) -> {
          ring.providers().putIfAbsent(name, keys.get(0));
          ring.write(context, node);
        });
    return "API servers on %s can decrypt with the key %s".formatted(rings.keySet(), name);
  }
}
