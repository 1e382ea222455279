package dev.firedrill.backend.simulated.api.store;

import dev.firedrill.backend.simulated.etcd.KeyValue;
import dev.firedrill.backend.simulated.etcd.Range;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Marks the Secrets in etcd that an API server encrypts. The content stays readable: the marks are
 * what other programs see of the encryption.
 *
 * @param configuration the encryption configuration, or empty
 * @param mark the start of an encrypted value, or empty if the API server encrypts nothing
 */
public record StorageEncryption(String configuration, String mark) {

  /** An API server without an encryption configuration. */
  public static final StorageEncryption NONE = new StorageEncryption("", "");

  private static final String SECRETS = "/registry/secrets/";
  private static final String START = "k8s:enc:";

  /** The first provider encrypts: its kind, and the name of its first key. */
  private static final Pattern FIRST_PROVIDER =
      Pattern.compile("providers:\\s*- (\\w+):(?:[^-]*?|\\s*keys:\\s*- )name: ([\\w-]+)");

  /** Reads an encryption configuration. */
  public static StorageEncryption of(String configuration) {
    Matcher first = FIRST_PROVIDER.matcher(configuration);
    return first.find()
        ? new StorageEncryption(
            configuration, START + first.group(1) + ":v1:" + first.group(2) + ":")
        : new StorageEncryption(configuration, "");
  }

  static boolean isSecret(String key) {
    return key.startsWith(SECRETS);
  }

  boolean isCurrent(byte[] stored) {
    return new String(stored, 0, contentOf(stored), StandardCharsets.UTF_8).equals(mark);
  }

  byte[] stored(String key, byte[] json) {
    if (mark.isEmpty() || !isSecret(key)) {
      return json;
    }
    byte[] start = mark.getBytes(StandardCharsets.UTF_8);
    byte[] stored = new byte[start.length + json.length];
    System.arraycopy(start, 0, stored, 0, start.length);
    System.arraycopy(json, 0, stored, start.length, json.length);
    return stored;
  }

  /** Fails for an encrypted value if this API server lacks its key. */
  KeyValue decrypted(KeyValue stored) {
    if (contentOf(stored.value()) == 0) {
      return stored;
    }
    String name =
        new String(stored.value(), 0, contentOf(stored.value()), StandardCharsets.UTF_8)
            .split(":")[4];
    if (!Pattern.compile("name: " + Pattern.quote(name) + "[\\s,}]")
        .matcher(configuration)
        .find()) {
      throw ApiFailure.of(
          500,
          "InternalError",
          "Internal error occurred: unable to transform key \"%s\": identity transformer tried to read encrypted data"
              .formatted(stored.key()));
    }
    return new KeyValue(
        stored.key(),
        content(stored.value()),
        stored.createRevision(),
        stored.modRevision(),
        stored.version());
  }

  Range decrypted(Range stored) {
    return new Range(
        stored.revision(),
        stored.keyValues().stream().map(this::decrypted).toList(),
        stored.remaining());
  }

  /** The JSON of a stored value. */
  static byte[] content(byte[] stored) {
    int start = contentOf(stored);
    return start == 0 ? stored : Arrays.copyOfRange(stored, start, stored.length);
  }

  /** The position of the JSON in a stored value. */
  static int contentOf(byte[] stored) {
    int at = 0;
    while (stored.length > 0 && stored[0] == START.charAt(0) && stored[at] != '{') {
      at++;
    }
    return at;
  }
}
