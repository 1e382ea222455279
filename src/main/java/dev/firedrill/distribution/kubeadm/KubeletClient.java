package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SecretOutput;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Creates a client certificate for a kubelet that cannot request one: its old certificate has
 * expired, and bootstrap-kubelet.conf no longer exists after the join (kubeadm#2054). A control
 * plane node signs it. The kubelet reads a symbolic link, which it replaces at its next rotation.
 */
final class KubeletClient {

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final String CONFIGURATION = "/run/firedrill-kubeadm.yaml";

  private static final Pattern EMBEDDED =
      Pattern.compile("(client-certificate|client-key)-data: *\\S+");

  /** Overwritten at each renewal. */
  private static final String ISSUED = KubeadmFiles.KUBELET_PKI + "/kubelet-client-firedrill.pem";

  private KubeletClient() {}

  static void issue(NodeShell signer, NodeShell node) {
    signer.write(
        CONFIGURATION,
        KubeadmConfiguration.of(signer)
            .ofVersion(NodeFiles.on(signer).pki())
            .getBytes(StandardCharsets.UTF_8),
        "0600");
    String kubeconfig =
        RequiredCommand.removedAfter(
            signer,
            CONFIGURATION,
            () ->
                SecretOutput.printedBy(
                    signer,
                    Kubeadm.userKubeconfig(
                        "system:node:" + node.node(), "system:nodes", CONFIGURATION)));
    node.write(ISSUED, pem(signer, kubeconfig), "0600");
    RequiredCommand.run(node, RequiredCommand.link(ISSUED, KubeadmFiles.KUBELET_CLIENT));
    if (NodeFiles.on(node).kubeletClient().equals(KubeadmFiles.KUBELET_CONF)) {
      String embedded = new String(node.read(KubeadmFiles.KUBELET_CONF), StandardCharsets.UTF_8);
      node.write(
          KubeadmFiles.KUBELET_CONF, linked(embedded).getBytes(StandardCharsets.UTF_8), "0600");
    }
  }

  /** A kubeconfig with the file of the certificate in place of an embedded one. */
  static String linked(String kubeconfig) {
    return EMBEDDED.matcher(kubeconfig).replaceAll("$1: " + KubeadmFiles.KUBELET_CLIENT);
  }

  /**
   * Extracts certificate and key. Messages quote neither the output nor the error of the parser,
   * because both may contain the key.
   */
  private static byte[] pem(NodeShell signer, String kubeconfig) {
    try {
      JsonNode user = YAML.readTree(kubeconfig).at("/users/0/user");
      String certificate = decoded(user.path("client-certificate-data"));
      String key = decoded(user.path("client-key-data"));
      if (!certificate.isEmpty() && !key.isEmpty()) {
        return (certificate.strip() + "\n" + key).getBytes(StandardCharsets.US_ASCII);
      }
    } catch (IOException | IllegalArgumentException e) {
      // Handled like a missing certificate or key.
    }
    throw UnexpectedContent.on(
        signer.node(),
        "the output of \"kubeadm kubeconfig user\"",
        "a kubeconfig with a certificate and its key",
        "none",
        "run the command on that node; the kubelet certificate was not replaced");
  }

  private static String decoded(JsonNode base64) {
    return new String(Base64.getDecoder().decode(base64.asText()), StandardCharsets.US_ASCII);
  }
}
