package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.ConfigurationFile;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.distribution.Upgrade;
import dev.firedrill.distribution.UpgradeConflict;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.model.Version;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.ComponentSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Upgrades as in "Manual Upgrades" of the k3s documentation: replace the program and restart its
 * service, first on the servers, one by one, then on the agents. The kubelet of a server is
 * upgraded with it. Pods continue to run.
 */
record K3sUpgrade(Flavor flavor) implements Upgrade {

  private static final String SKIP = ".skip";

  /** Not those of k3s, which each server writes for its own version. */
  private static final String OWN_MANIFEST =
      "(?!(ccm|coredns|local-storage|rolebindings|runtimes|traefik|metrics-server/.*|rke2-.*(?<!-config))\\.yaml$).*\\.(ya?ml|json)";

  @Override
  public Component installer() {
    return flavor.component();
  }

  @Override
  public List<Component> nodePrograms() {
    return List.of(flavor.component());
  }

  @Override
  public Optional<String> plan(NodeShell firstControlPlane, KubernetesClient client, Version to) {
    return Optional.empty();
  }

  @Override
  public List<ComponentSettings> settings(NodeShell node, NodeRole role) {
    K3sOptions options = flavor.options(node);
    // Throws if the file is no YAML, because k3s does not start then.
    options
        .registries()
        .ifPresent(
            file ->
                ConfigurationFile.parse(
                    flavor.toString(),
                    file + " on node " + node.node(),
                    new String(node.read(file), StandardCharsets.UTF_8)));
    return options.settings().stream()
        .flatMap(flags -> Stream.concat(Stream.of(flags), files(node, flags)))
        .toList();
  }

  /** The configuration files that the flags of the kubelet or of kube-proxy name. */
  private static Stream<ComponentSettings> files(NodeShell node, ComponentSettings flags) {
    return flags.program().matches("kubelet|kube-proxy")
        ? ConfigurationFile.namedBy(flags.program(), flags.values(), node)
        : Stream.empty();
  }

  @Override
  public Optional<String> missingService(NodeShell node) {
    return flavor.service(node).isPresent()
        ? Optional.empty()
        : Optional.of("an enabled systemd service whose name starts with " + flavor);
  }

  @Override
  public List<String> missingFiles(NodeShell machine, NodeRole role) {
    return ReferencedFiles.required(
            flavor.options(machine).inputs(role).toList(), ReferencedFiles.withoutKeys(machine))
        .filter(file -> !RequiredCommand.exists(machine, file))
        .toList();
  }

  @Override
  public List<UpgradeConflict> restartConflicts(NodeShell node, NodeRole role) {
    return new K3sNextStart(node, flavor.options(node)).conflicts(role);
  }

  /** Each server applies its own copies when it starts ("Managing Packaged Components"). */
  @Override
  public List<UpgradeConflict> differentManifests(List<NodeShell> servers) {
    if (servers.size() == 1) {
      return List.of();
    }
    // The servers by the hash of their copy, by the name of the file.
    Map<String, Map<String, List<NodeName>>> copies = new TreeMap<>();
    for (NodeShell server : servers) {
      String folder = flavor.files(server).server() + "/manifests";
      for (String file : RequiredCommand.below(server, folder).toList()) {
        String name = file.substring(folder.length() + 1);
        if (name.endsWith(SKIP) || name.matches(OWN_MANIFEST)) {
          copies
              .computeIfAbsent(name, any -> new LinkedHashMap<>())
              .computeIfAbsent(
                  name.endsWith(SKIP) ? "" : Sha256.hex(server.read(file)),
                  any -> new ArrayList<>())
              .add(server.node());
        }
      }
    }
    return copies.entrySet().stream()
        .filter(
            each ->
                each.getKey().endsWith(SKIP)
                    ? each.getValue().get("").size() < servers.size()
                    : each.getValue().size() > 1)
        .map(each -> different(each.getKey(), each.getValue().values()))
        .toList();
  }

  private static UpgradeConflict different(String name, Collection<List<NodeName>> groups) {
    return new UpgradeConflict(
        "server/manifests/" + name,
        "the same file on all servers, because each applies its manifests when it restarts",
        groups.stream()
            .map(Object::toString)
            .collect(Collectors.joining(", another on ", "one copy on ", "")),
        Optional.of("copy the right file to all servers first"));
  }

  @Override
  public void applyToFirst(NodeShell firstControlPlane, KubernetesClient client, Version to) {
    restartUnlessDone(firstControlPlane, service(firstControlPlane));
  }

  @Override
  public Optional<String> notYet(NodeShell node) {
    return Optional.empty();
  }

  /** An agent has no part that is upgraded before its kubelet. */
  @Override
  public void applyToNode(NodeShell node, KubernetesClient client) {
    flavor
        .service(node)
        .filter(service -> !flavor.isAgent(node, service))
        .ifPresent(service -> restartUnlessDone(node, service));
  }

  private void restartUnlessDone(NodeShell node, K3sService service) {
    if (!K3sProgram.runsWhatIsInstalled(flavor, node, service)) {
      service.restart(node);
    }
  }

  @Override
  public void restartAgent(NodeShell node) {
    service(node).restart(node);
  }

  private K3sService service(NodeShell node) {
    return flavor
        .service(node)
        .orElseThrow(
            () ->
                UnexpectedContent.on(
                    node.node(),
                    "the services",
                    flavor.server().unit() + " or " + flavor.agent().unit() + " enabled",
                    "neither of them",
                    "start the control plane, or join the node, before this step"));
  }
}
