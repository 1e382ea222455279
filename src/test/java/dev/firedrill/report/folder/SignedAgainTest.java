package dev.firedrill.report.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedAgainTest {
  @Test
  void a_resumed_certification_has_a_valid_signature(@TempDir Path folder) throws Exception {
    KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    for (String state : List.of("interrupted", "complete")) {
      Files.writeString(folder.resolve("index.html"), state);
      Digests.write(folder);
      Signature.write(folder, keys.getPrivate());
    }
    assertThat(Signature.problems(folder, keys.getPublic())).isEmpty();
  }
}
