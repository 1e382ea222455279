package dev.firedrill.distribution.kubeadm;

import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.Kubeadm;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.SecretOutput;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Encryption;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sets the flag of the API server in its manifest, and in the cluster configuration for later
 * manifests. The configuration file is in the certificate folder, which the pod of the API server
 * already mounts.
 */
final class KubeadmEncryption implements Encryption {

  static final String FLAG = "encryption-provider-config";

  private static final String PROGRAM = "    - kube-apiserver\n";
  private static final String CONFIGURATION = "ClusterConfiguration";

  /** An annotation with the time of the configuration file. A new value restarts the pod. */
  private static final String MARK = "    firedrill.dev/encryption-configuration-written: ";

  private static final Pattern MARKED = Pattern.compile(Pattern.quote(MARK) + "[^\n]*\n");
  private static final String ANNOTATIONS = "  annotations:\n";

  private static final String HEAD =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
      """;
  private static final String IDENTITY = "  - identity: {}\n";
  private static final String SECRETBOX = "  - secretbox: {keys: [{name: key1, secret: %s}]}\n";
  private static final Pattern KEY =
      Pattern.compile("\\{name: key1, secret: ([A-Za-z0-9+/]{43}=)\\}");

  @Override
  public String file(NodeShell controlPlane) {
    return NodeFiles.on(controlPlane).pki() + "/encryption-configuration.yaml";
  }

  /** Uses a certificate key of kubeadm, because it consists of 32 random bytes. */
  @Override
  public byte[] generate(NodeShell controlPlane) {
    String key = SecretOutput.printedBy(controlPlane, Kubeadm.certificateKey());
    return readingBy(Base64.getEncoder().encodeToString(HexFormat.of().parseHex(key)));
  }

  /** The first provider encrypts. All providers can decrypt. */
  private static byte[] readingBy(String key) {
    return bytes(HEAD + IDENTITY + SECRETBOX.formatted(key));
  }

  private static byte[] encryptingBy(String key) {
    return bytes(HEAD + SECRETBOX.formatted(key) + IDENTITY);
  }

  private static Optional<String> key(byte[] configuration) {
    Matcher key = KEY.matcher(new String(configuration, StandardCharsets.UTF_8));
    return key.find() ? Optional.of(key.group(1)) : Optional.empty();
  }

  @Override
  public boolean isOwn(byte[] configuration) {
    return key(configuration)
        .filter(
            key ->
                Arrays.equals(configuration, readingBy(key))
                    || Arrays.equals(configuration, encryptingBy(key)))
        .isPresent();
  }

  @Override
  public byte[] reading(byte[] own) {
    return readingBy(key(own).orElseThrow());
  }

  @Override
  public byte[] encrypting(byte[] own) {
    return encryptingBy(key(own).orElseThrow());
  }

  @Override
  public Optional<String> named(NodeShell controlPlane) {
    return NodeFiles.on(controlPlane).path(NodeFiles.API_SERVER, FLAG);
  }

  @Override
  public boolean hasRead(NodeShell controlPlane) {
    String file = named(controlPlane).orElseGet(() -> file(controlPlane));
    return named(controlPlane).filter(file::equals).isPresent()
        && RequiredCommand.exists(controlPlane, file)
        && Crictl.startOf(controlPlane, "kube-apiserver")
            .filter(started -> isLater(started, written(controlPlane, file)))
            .filter(
                started ->
                    isLater(started, written(controlPlane, KubeadmFiles.API_SERVER_MANIFEST)))
            .isPresent();
  }

  /** File times have a resolution of one second. */
  private static boolean isLater(Instant started, long writtenSecond) {
    return started.getEpochSecond() > writtenSecond;
  }

  static long written(NodeShell node, String file) {
    return Long.parseLong(
        RequiredCommand.run(node, Command.of("stat", "--format=%Y", file)).strip());
  }

  @Override
  public void use(NodeShell controlPlane) {
    String file = named(controlPlane).orElseGet(() -> file(controlPlane));
    String manifest = manifest(controlPlane);
    String where =
        "on node %s, %s".formatted(controlPlane.node(), KubeadmFiles.API_SERVER_MANIFEST);
    String withFlag =
        named(controlPlane).isPresent()
            ? manifest
            : inserted(where, manifest, PROGRAM, "    - --" + FLAG + "=" + file + "\n");
    String mark = MARK + "\"" + written(controlPlane, file) + "\"\n";
    String marked = inserted(where, MARKED.matcher(withFlag).replaceAll(""), ANNOTATIONS, mark);
    controlPlane.write(KubeadmFiles.API_SERVER_MANIFEST, bytes(marked), "0600");
  }

  @Override
  public void note(KubernetesClient client, String file) {
    client
        .configMaps()
        .inNamespace("kube-system")
        .withName("kubeadm-config")
        .edit(
            config -> {
              String yaml = config.getData().get(CONFIGURATION);
              return yaml.contains(FLAG)
                  ? config
                  : new ConfigMapBuilder(config)
                      .addToData(
                          CONFIGURATION,
                          StoredConfiguration.parse(yaml).withApiServerArgument(FLAG, file).yaml())
                      .build();
            });
  }

  private static String manifest(NodeShell controlPlane) {
    return new String(controlPlane.read(KubeadmFiles.API_SERVER_MANIFEST), StandardCharsets.UTF_8);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String inserted(String where, String text, String after, String line) {
    int at = text.indexOf(after);
    if (at < 0) {
      throw new UnexpectedContent(
          where,
          "a line \"%s\", as kubeadm writes it".formatted(after.strip()),
          text,
          "restore the manifest of kubeadm: Firedrill inserts the encryption settings after this"
              + " line");
    }
    int end = at + after.length();
    return text.substring(0, end) + line + text.substring(end);
  }
}
