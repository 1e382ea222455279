package dev.firedrill.distribution;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Map;
import java.util.stream.Stream;

/**
 * The location of a certificate on a node.
 *
 * @param name the name in the distribution, for example {@code apiserver} or {@code admin.conf}
 * @param file a PEM file, or a kubeconfig with an inline certificate
 * @param authority the CA that signs it, as its file without extension, for example {@code
 *     /etc/kubernetes/pki/ca}; empty for a self-signed certificate
 * @param kind the kind of certificate
 */
public record CertificatePlace(String name, String file, String authority, Kind kind) {

  /** The kind of certificate. */
  public enum Kind {
    /** A certificate authority. */
    AUTHORITY,
    /** A leaf certificate in a PEM file; its key is in another file. */
    LEAF,
    /** A client certificate inside a kubeconfig. */
    KUBECONFIG,
    /** The client certificate of the kubelet, with its key in the same file or in another. */
    AGENT_CLIENT,
    /** The serving certificate of the kubelet. */
    AGENT_SERVING,
    /**
     * A serving certificate that its server renews automatically. It is stored with its key as
     * JSON.
     */
    SELF_RENEWED
  }

  /** The files among these that can have a certificate of the operator, by their contents. */
  public static Stream<CertificatePlace> among(Map<String, byte[]> files) {
    return files.keySet().stream()
        .flatMap(
            file -> {
              String name = file.substring(file.lastIndexOf('/') + 1);
              if (new String(files.get(file), US_ASCII).contains("client-certificate-data")) {
                return Stream.of(new CertificatePlace(name, file, "", Kind.KUBECONFIG));
              }
              return name.matches(".*\\.(ya?ml|json|conf)")
                  ? Stream.empty()
                  : Stream.of(new CertificatePlace(name, file, "", Kind.LEAF));
            });
  }

  /** False if the server renews the certificate automatically. */
  public boolean canExpire() {
    return kind != Kind.SELF_RENEWED;
  }

  /** True if it is not a CA certificate. */
  public boolean isLeaf() {
    return kind != Kind.AUTHORITY;
  }
}
