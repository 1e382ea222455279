package dev.firedrill.operations.hardening;

import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import java.util.List;
import java.util.Map;

/**
 * Removes a key from every API server. Refuses if etcd has a Secret that needs it, unless it is
 * forced.
 */
public record RemoveEncryptionKey(String name, boolean force) implements Operation {
  @Override
  public List<String> changes() {
    return List.of("API servers restart one at a time without the key " + name);
  }

  @Override
  public String run(OperationContext context) {

    Map<NodeName, KeyRing> rings = KeyRing.ofAll(context);
    if (rings.values().stream().anyMatch(ring -> ring.first().equals(name))) {
      throw new OperationFailed(
          "removing the key " + name,
          "a key that only decrypts",
          "an API server that writes with it",
          "run use-encryption-key with another key; nothing was changed");
    }
    long needing =
        rings.values().stream().mapToLong(ring -> ring.stored(context, name)).max().orElseThrow();
    if (needing == 0 || force) {
      rings.forEach(
          (node, ring) -> {
            ring.providers().remove(name);
            ring.write(context, node);
          });
    }
    if (needing > 0) {
      throw new OperationFailed(
          "removing the key " + name,
          "no Secret that needs it",
          needing + " Secrets in etcd that only this key can decrypt",
          force
              ? "restore the key from a backup; without it, these Secrets are lost"
              : "run rewrite-secrets first; nothing was changed");
    }
    return "the keys are now " + rings.values().iterator().next().providers().keySet();
  }
}
