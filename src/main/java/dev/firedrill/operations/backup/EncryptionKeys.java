package dev.firedrill.operations.backup;

import dev.firedrill.backup.BackupPart;
import dev.firedrill.backup.SetManifest;
import dev.firedrill.operations.core.Checks;
import dev.firedrill.operations.core.OperationContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the encryption keys that a snapshot of etcd needs with those in the backup set. A
 * configuration from before the encryption, or from before a new key, cannot read the Secrets.
 */
final class EncryptionKeys {

  /** How the API server marks an encrypted value; the last part is the name of the key. */
  private static final Pattern ENCRYPTED =
      Pattern.compile("k8s:enc:(?:aescbc|aesgcm|secretbox):v1:([A-Za-z0-9._-]+):");

  /** In the stored configuration of a cluster whose API servers encrypt. */
  private static final String FLAG = "encryption-provider-config";

  private final OperationContext context;
  private final SetManifest set;

  EncryptionKeys(OperationContext context, SetManifest set) {
    this.context = context;
    this.set = set;
  }

  void check(Checks checks, byte[] snapshot) {
    String text = new String(snapshot, StandardCharsets.ISO_8859_1);
    List<String> configurations = configurations();
    Set<String> missing = new TreeSet<>();
    Matcher encrypted = ENCRYPTED.matcher(text);
    while (encrypted.find()) {
      String key = encrypted.group(1);
      if (configurations.stream().noneMatch(configuration -> configuration.contains(key))) {
        missing.add("the key " + key);
      }
    }
    if (configurations.isEmpty() && text.contains(FLAG)) {
      missing.add("the encryption configuration");
    }
    checks.check(
        "encryption keys",
        "the backup set",
        missing.isEmpty(),
        "every key that the snapshot needs",
        missing.isEmpty()
            ? "every key"
            : "missing: %s; run back-up-configuration after each change of the encryption. If only old revisions have this key, run compact-etcd and defragment-etcd before the snapshot"
                .formatted(missing));
  }

  private List<String> configurations() {
    return set.entries().stream()
        .filter(entry -> entry.part() != BackupPart.ETCD)
        .map(entry -> new String(context.backups().content(entry), StandardCharsets.UTF_8))
        .filter(text -> text.contains("EncryptionConfiguration"))
        .toList();
  }
}
