package dev.firedrill.operations.hardening;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.cluster.EncryptSecrets;
import dev.firedrill.operations.cluster.StoredSecrets;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.EtcdAdmin;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.review.ApiObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The keys in the encryption configuration of an API server, by name. The first one encrypts, and
 * all decrypt.
 */
final class KeyRing {
  static final String IDENTITY = "identity";
  static final String SECRETS = "/registry/secrets/";
  private static final YAMLMapper YAML =
      YAMLMapper.builder().enable(YAMLGenerator.Feature.MINIMIZE_QUOTES).build();

  /** Each value is a provider with one key. */
  private final Map<String, JsonNode> providers = new LinkedHashMap<>();

  /** Without a configuration, the only key is "identity": plain text. */
  KeyRing(OperationContext context, NodeName node) {
    NodeShell shell = context.shell(node);
    context
        .distribution()
        .encryption()
        .named(shell)
        .map(shell::read)
        .ifPresentOrElse(this::read, () -> add(context, node, IDENTITY, IDENTITY));
  }

  private void read(byte[] configuration) {
    JsonNode resources = parse(configuration).path("resources");
    if (resources.size() != 1 || !resources.at("/0/resources").toString().equals("[\"secrets\"]")) {
      throw unsupported("other resources than Secrets");
    }
    for (JsonNode provider : resources.at("/0/providers")) {
      String type = provider.fieldNames().next();
      if (!provider.path(type).has("keys")) {
        put(provider.path(type).path("name").asText(IDENTITY), provider);
      }
      for (JsonNode key : provider.path(type).path("keys")) {
        ObjectNode single = YAML.createObjectNode();
        single.putObject(type).putArray("keys").add(key);
        put(key.path("name").asText(), single);
      }
    }
  }

  private void put(String name, JsonNode provider) {
    if (providers.put(name, provider) != null) {
      throw unsupported("two keys with the name " + name);
    }
  }

  /** The message of the parser could quote a key. */
  private static JsonNode parse(byte[] yaml) {
    try {
      return YAML.readTree(yaml);
    } catch (IOException e) {
      throw unsupported("invalid YAML");
    }
  }

  private static OperationFailed unsupported(String observed) {
    return new OperationFailed(
        "reading the encryption configuration",
        "keys with different names, only for Secrets",
        observed,
        "change this configuration by hand; nothing was changed");
  }

  /** The node generates the key. */
  void add(OperationContext context, NodeName node, String name, String type) {
    ObjectNode provider = YAML.createObjectNode();
    ObjectNode settings = provider.putObject(type);
    if (type.equals("kms")) {
      settings
          .put("apiVersion", "v2")
          .put("name", name)
          .put("endpoint", "unix://" + InstallKmsPlugin.socket(context, node));
    } else if (!type.equals(IDENTITY)) {
      settings
          .putArray("keys")
          .addObject()
          .put("name", name)
          .set(
              "secret",
              parse(context.distribution().encryption().generate(context.shell(node)))
                  .findValue("secret"));
    }
    providers.put(name, provider);
  }

  Map<String, JsonNode> providers() {
    return providers;
  }

  String first() {
    return providers.keySet().iterator().next();
  }

  void prefer(String name) {
    List.copyOf(providers.keySet()).stream()
        .filter(other -> !other.equals(name))
        .forEach(other -> providers.put(other, providers.remove(other)));
  }

  /** The number of Secrets with this key, by a raw read of etcd. */
  long stored(OperationContext context, String name) {
    EtcdAdmin etcd = context.cluster().etcd();
    if (name.equals(IDENTITY)) {
      return etcd.countValues(SECRETS, "") - StoredSecrets.encrypted(context);
    }
    return providers.containsKey(name)
        ? etcd.countValues(
            SECRETS,
            "k8s:enc:%s:%s:%s:"
                .formatted(
                    providers.get(name).fieldNames().next(),
                    providers.get(name).at("/kms/apiVersion").asText("v1"),
                    name))
        : 0;
  }

  /** Restarts the API server of the node with these keys, unless it already runs with them. */
  void write(OperationContext context, NodeName node) {
    ObjectNode document =
        ApiObject.empty("apiserver.config.k8s.io/v1", "EncryptionConfiguration").json();
    ObjectNode secrets = document.putArray("resources").addObject();
    secrets.putArray("resources").add("secrets");
    secrets.putArray("providers").addAll(providers.values());
    try {
      EncryptSecrets.configure(context, List.of(node), YAML.writeValueAsBytes(document), true);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<NodeName, KeyRing> ofAll(OperationContext context) {
    Map<NodeName, KeyRing> rings = new LinkedHashMap<>();
    context
        .cluster()
        .topology()
        .controlPlanes()
        .forEach(node -> rings.put(node, new KeyRing(context, node)));
    return rings;
  }
}
