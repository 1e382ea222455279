package dev.firedrill.distribution.kubeadm;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.firedrill.commandline.CertificateReissue;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Certificate authorities whose keys are not on the control plane nodes ("External CA mode" in the
 * documentation of kubeadm). The node then cannot renew the certificates that they sign.
 */
final class ExternalAuthorities {

  /** The folder for the signing requests on the node. */
  private static final String REQUESTS = KubeadmFiles.KUBERNETES + "/firedrill-signing-requests";

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

  private final NodeShell node;

  ExternalAuthorities(NodeShell node) {
    this.node = node;
  }

  /** The paths of the missing keys. */
  List<String> keys() {
    return places().stream()
        .filter(place -> place.kind() == Kind.AUTHORITY)
        .map(CertificatePlace::authority)
        .filter(NodeFiles.on(node).hasOnlyEtcd() ? this::lacksKey : this::isExternal)
        .map(authority -> authority + ".key")
        .toList();
  }

  /**
   * Writes a signing request for each certificate of such an authority, with the present key, names
   * and usages.
   *
   * @return the names of the files
   */
  List<String> request() {
    List<String> requests = new ArrayList<>();
    for (CertificatePlace place : places()) {
      if ((place.kind() == Kind.LEAF || place.kind() == Kind.KUBECONFIG)
          && isExternal(place.authority())
          && RequiredCommand.exists(node, place.file())) {
        RequiredCommand.run(node, RequiredCommand.makeFolder(REQUESTS));
        String file = "%s/%s.csr".formatted(REQUESTS, place.name());
        node.write(file, CertificateReissue.request(certificate(place), key(place)), "0644");
        requests.add(file);
      }
    }
    return requests;
  }

  private List<CertificatePlace> places() {
    return new CertificatePlaces(NodeFiles.on(node)).of(NodeRole.CONTROL_PLANE);
  }

  /** External etcd has its own CA, whose key is on the machines of etcd. */
  private boolean isExternal(String authority) {
    NodeFiles files = NodeFiles.on(node);
    return !(authority.equals(files.etcdPki() + "/ca") && files.hasExternalEtcd())
        && lacksKey(authority);
  }

  private boolean lacksKey(String authority) {
    return RequiredCommand.exists(node, authority + ".crt")
        && !RequiredCommand.exists(node, authority + ".key");
  }

  private byte[] certificate(CertificatePlace place) {
    byte[] content = node.read(place.file());
    return place.kind() == Kind.LEAF ? content : inKubeconfig(content, "client-certificate-data");
  }

  private byte[] key(CertificatePlace place) {
    return place.kind() == Kind.LEAF
        ? node.read(place.file().replaceFirst("\\.crt$", ".key"))
        : inKubeconfig(node.read(place.file()), "client-key-data");
  }

  private static byte[] inKubeconfig(byte[] content, String field) {
    try {
      String text = YAML.readTree(content).at("/users/0/user/" + field).asText();
      return Base64.getDecoder().decode(text);
    } catch (IOException unreadable) {
      return new byte[0];
    }
  }
}
