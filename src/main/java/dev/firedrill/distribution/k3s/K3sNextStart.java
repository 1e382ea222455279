package dev.firedrill.distribution.k3s;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Sqlite;
import dev.firedrill.distribution.ChangedNodeName;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * What k3s verifies only when it starts, as in {@code ReconcileBootstrapData} and {@code
 * ensureNodePassword}. A node can run for months in a state in which its next start fails.
 */
final class K3sNextStart {

  /** The files below {@code server} that the datastore also has, by their names there. */
  private static final Map<String, String> BOOTSTRAP =
      new TreeMap<>(
          Map.of(
              "PasswdFile", "cred/passwd",
              "IPSECKey", "cred/ipsec.psk",
              "EncryptionConfig", "cred/encryption-config.json",
              "EncryptionHash", "cred/encryption-state.json",
              "ServiceKey", "tls/service.key",
              "ServerCA", "tls/server-ca.crt",
              "ClientCA", "tls/client-ca.crt",
              "RequestHeaderCA", "tls/request-header-ca.crt",
              "ETCDServerCA", "tls/etcd/server-ca.crt",
              "ETCDPeerCA", "tls/etcd/peer-ca.crt"));

  /** k3s replaces a different file that is newer by fewer seconds. */
  private static final long SKEW = 3;

  private static final int NONCE_BYTES = 12;

  private final NodeShell node;
  private final K3sOptions options;
  private final K3sFiles files;

  K3sNextStart(NodeShell node, K3sOptions options) {
    this.node = node;
    this.options = options;
    this.files = options.files();
  }

  List<UpgradeConflict> conflicts(NodeRole role) {
    List<UpgradeConflict> found = new ArrayList<>();
    if (options.value("with-node-id").filter("true"::equals).isEmpty()) {
      ChangedNodeName.on(node, "node-name", options.value("node-name")).ifPresent(found::add);
    }
    if (role == NodeRole.CONTROL_PLANE) {
      String token = password(new String(node.read(files.token()), UTF_8));
      if (options.token().filter(set -> !password(set).equals(token)).isPresent()) {
        found.add(
            conflict(
                "the token of %s in the settings; write it there".formatted(files.token()),
                "another token"));
      }
      found.addAll(newerThanDatastore(token));
    } else if (!RequiredCommand.exists(node, K3sFiles.NODE_PASSWORD)) {
      found.add(
          conflict(
              "the file %s; restore it, or delete the Secret kube-system/%s.node-password.k3s and restart the agent"
                  .formatted(K3sFiles.NODE_PASSWORD, node.node()),
              "no such file"));
    }
    return found;
  }

  /** A full token starts with the hash of the CA and with a user name. */
  private static String password(String token) {
    return token.strip().replaceFirst("^K10[0-9a-f]*::[^:]*:", "");
  }

  private List<UpgradeConflict> newerThanDatastore(String token) {
    String key = "/bootstrap/" + Sha256.hex(token.getBytes(UTF_8)).substring(0, 12);
    Command read =
        RequiredCommand.exists(node, files.etcdMember())
            ? Command.of(Etcd.value(files.etcdCredentials(), key))
            : Sqlite.value(files.sqlite(), key);
    JsonNode stored;
    try {
      stored = decrypted(node.run(read).stdout().strip(), token);
    } catch (GeneralSecurityException | IOException | IllegalArgumentException unreadable) {
      return List.of(
          new UpgradeConflict(
              "node " + node.node(),
              "readable bootstrap data",
              "the bootstrap data in the datastore cannot be read with " + files.token(),
              Optional.of("restart k3s once before the upgrade, to see that it starts")));
    }
    return BOOTSTRAP.entrySet().stream()
        .filter(each -> stored.has(each.getKey()))
        .filter(each -> isNewer(files.server() + "/" + each.getValue(), stored.get(each.getKey())))
        .map(
            each ->
                conflict(
                    "the same %s/%s as in the datastore; undo the setting that changed it, move the file away, and restart k3s"
                        .formatted(files.server(), each.getValue()),
                    "a newer file, with which k3s does not start"))
        .toList();
  }

  private boolean isNewer(String file, JsonNode stored) {
    byte[] content = Base64.getDecoder().decode(stored.path("Content").asText(""));
    if (RequiredCommand.readIfPresent(node, file)
        .filter(own -> !Arrays.equals(own, content))
        .isEmpty()) {
      return false;
    }
    String modified = RequiredCommand.run(node, Command.of("stat", "-L", "-c", "%Y", file));
    long saved = OffsetDateTime.parse(stored.path("Timestamp").asText()).toEpochSecond();
    return Long.parseLong(modified.strip()) - saved >= SKEW;
  }

  /** As {@code decrypt} in k3s: a salt, a colon, and the nonce with the ciphertext in Base64. */
  private static JsonNode decrypted(String value, String token)
      throws GeneralSecurityException, IOException {
    int colon = value.indexOf(':');
    if (colon < 1) {
      throw new IOException("the value has no salt");
    }
    byte[] salt = value.substring(0, colon).getBytes(UTF_8);
    byte[] sealed = Base64.getDecoder().decode(value.substring(colon + 1));
    byte[] key =
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA1")
            .generateSecret(new PBEKeySpec(token.toCharArray(), salt, 4096, 256))
            .getEncoded();
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(key, "AES"),
        new GCMParameterSpec(128, sealed, 0, NONCE_BYTES));
    return new ObjectMapper()
        .readTree(cipher.doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES));
  }

  private UpgradeConflict conflict(String expected, String observed) {
    return new UpgradeConflict("node " + node.node(), expected, observed, Optional.empty());
  }
}
