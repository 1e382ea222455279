package dev.firedrill.distribution;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.NodeShell;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** Reads the certificates of a node from PEM files and kubeconfig files. */
public final class CertificateFiles {

  private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
  private static final String END = "-----END CERTIFICATE-----";
  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private static final String EMBEDDED = "/users/0/user/client-certificate-data";

  private CertificateFiles() {}

  /**
   * All certificates in these files, with the intermediate CAs that follow leaf certificates.
   * Missing files are left out.
   *
   * @param own the files of the distribution, in which a chain mostly repeats a file of CAs
   * @param named the files of the operator
   * @throws UnexpectedContent if a content is not valid
   */
  public static List<NodeCertificate> inUse(
      NodeShell node, List<CertificatePlace> own, List<CertificatePlace> named) {
    List<NodeCertificate> found = new ArrayList<>();
    List<NodeCertificate> chains = new ArrayList<>();
    for (CertificatePlace place : own) {
      List<NodeCertificate> all = all(node, place);
      List<NodeCertificate> itself = withoutChain(place, all);
      found.addAll(itself);
      chains.addAll(all.subList(itself.size(), all.size()));
    }
    for (NodeCertificate each : chains) {
      // Clients ignore a root in a chain, and use the one that they trust.
      if (!each.isRoot() && found.stream().noneMatch(known -> isSame(known, each))) {
        found.add(each.named("chain of " + each.name()));
      }
    }
    named.stream()
        .filter(place -> own.stream().noneMatch(known -> known.file().equals(place.file())))
        .forEach(place -> found.addAll(all(node, place)));
    return found;
  }

  private static boolean isSame(NodeCertificate one, NodeCertificate other) {
    return one.subject().equals(other.subject()) && one.notAfter().equals(other.notAfter());
  }

  /**
   * The leaf certificate or the CAs in the file; empty if the file does not exist.
   *
   * @throws UnexpectedContent if the content is not valid; the message does not quote it, because
   *     it may contain a key
   */
  public static List<NodeCertificate> read(NodeShell node, CertificatePlace place) {
    return withoutChain(place, all(node, place));
  }

  private static List<NodeCertificate> withoutChain(
      CertificatePlace place, List<NodeCertificate> all) {
    return place.isLeaf() && !all.isEmpty() ? all.subList(0, 1) : all;
  }

  private static List<NodeCertificate> all(NodeShell node, CertificatePlace place) {
    String file = place.file();
    Optional<byte[]> found = RequiredCommand.readIfPresent(node, file);
    if (found.isEmpty()) {
      return List.of();
    }
    byte[] content = found.get();
    try {
      byte[] pem =
          switch (place.kind()) {
            case KUBECONFIG -> inside(content, EMBEDDED);
            case AGENT_CLIENT -> isPem(content) ? content : inside(content, EMBEDDED);
            case SELF_RENEWED -> inside(content, "/data/tls.crt");
            default -> content;
          };
      return parse(place, pem);
    } catch (IOException | IllegalArgumentException | CertificateException e) {
      throw UnexpectedContent.on(
          node.node(),
          file,
          "readable certificates",
          content.length + " bytes with no certificate or a truncated one",
          "restore the file from a backup, or renew the certificate; nothing was changed");
    }
  }

  /**
   * The first certificate in the output of a program; empty if there is none.
   *
   * @throws UnexpectedContent if the certificate is truncated or not valid
   */
  static Optional<NodeCertificate> printed(NodeShell node, CertificatePlace place, String text) {
    try {
      return parse(place, text.getBytes(StandardCharsets.US_ASCII)).stream().findFirst();
    } catch (CertificateException e) {
      throw UnexpectedContent.on(
          node.node(),
          place.file(),
          "a readable certificate",
          "an unreadable one: " + e.getMessage(),
          "check which program listens on this port; nothing was changed");
    }
  }

  private static boolean isPem(byte[] content) {
    return new String(content, StandardCharsets.US_ASCII).contains("-----BEGIN ");
  }

  /** Reads JSON too, because JSON is a subset of YAML. */
  private static byte[] inside(byte[] content, String pointer) throws IOException {
    return Base64.getDecoder().decode(YAML.readTree(content).at(pointer).asText());
  }

  private static List<NodeCertificate> parse(CertificatePlace place, byte[] pem)
      throws CertificateException {
    String text = new String(pem, StandardCharsets.US_ASCII);
    List<X509Certificate> found = new ArrayList<>();
    int from = text.indexOf(BEGIN);
    while (from >= 0) {
      int end = text.indexOf(END, from);
      if (end < 0) {
        throw new CertificateException("a truncated certificate");
      }
      found.add(certificate(text.substring(from, end + END.length())));
      from = text.indexOf(BEGIN, end);
    }
    List<X509Certificate> chain = chain(found);
    return found.stream().map(each -> facts(place, each, !chain.contains(each))).toList();
  }

  /** The first certificate and its issuers, in whatever order the file has them. */
  private static List<X509Certificate> chain(List<X509Certificate> all) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = all.stream().findFirst();
    while (next.isPresent() && !chain.contains(next.get())) {
      chain.add(next.get());
      X500Principal issuer = next.get().getIssuerX500Principal();
      next = all.stream().filter(each -> each.getSubjectX500Principal().equals(issuer)).findFirst();
    }
    return chain;
  }

  private static X509Certificate certificate(String pem) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
  }

  private static NodeCertificate facts(
      CertificatePlace place, X509Certificate certificate, boolean spare) {
    return new NodeCertificate(
        place.name(),
        place.file(),
        certificate.getSubjectX500Principal().getName(),
        certificate.getIssuerX500Principal().getName(),
        certificate.getNotAfter().toInstant(),
        spare);
  }
}
