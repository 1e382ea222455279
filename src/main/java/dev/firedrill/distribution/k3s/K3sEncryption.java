package dev.firedrill.distribution.k3s;

import dev.firedrill.distribution.Encryption;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** k3s stores the encryption configuration in its join data and copies it to each server itself. */
record K3sEncryption(Flavor flavor) implements Encryption {

  @Override
  public String file(NodeShell controlPlane) {
    return flavor.files(controlPlane).encryption();
  }

  @Override
  public byte[] generate(NodeShell controlPlane) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public boolean isOwn(byte[] configuration) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public byte[] reading(byte[] own) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public byte[] encrypting(byte[] own) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public boolean hasRead(NodeShell controlPlane) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public Optional<String> named(NodeShell controlPlane) {
    return Optional.empty();
  }

  @Override
  public void use(NodeShell controlPlane) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }

  @Override
  public void note(KubernetesClient client, String file) {
    throw UnsupportedOnK3s.yet(flavor, "encrypting Secrets");
  }
}
