package dev.firedrill.distribution;

import java.time.Duration;
import java.time.Instant;

/**
 * A certificate in use on a node.
 *
 * @param name the name in the distribution, for example {@code apiserver} or {@code admin.conf}
 * @param file the file that contains it
 * @param subject the subject
 * @param issuer the issuer
 * @param notAfter the expiry date
 * @param spare true for a further certificate of a bundle: it is neither the first one of its file
 *     nor in the chain of that one, so it may be unused
 */
public record NodeCertificate(
    String name, String file, String subject, String issuer, Instant notAfter, boolean spare) {

  /** The remaining validity at that time; negative if the certificate has expired. */
  public Duration left(Instant now) {
    return Duration.between(now, notAfter);
  }

  /** True if subject and issuer are the same. */
  boolean isRoot() {
    return subject.equals(issuer);
  }

  NodeCertificate named(String other) {
    return new NodeCertificate(other, file, subject, issuer, notAfter, spare);
  }
}
