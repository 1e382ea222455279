package dev.firedrill.distribution.k3s;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.distribution.Inventory;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The versions on a k3s machine: one process contains all components; etcd has its own version. */
class K3sInventory implements Inventory {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final List<Component> SERVER =
      List.of(
          Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_SCHEDULER);

  private static final List<Component> NODE = List.of(Component.KUBE_PROXY, Component.KUBELET);

  private final Flavor flavor;
  private final boolean etcd;

  /**
   * The components of clusters with embedded etcd, or without it.
   *
   * @param etcd true if each server has an etcd member
   */
  K3sInventory(Flavor flavor, boolean etcd) {
    this.flavor = flavor;
    this.etcd = etcd;
  }

  @Override
  public Map<Component, String> runningVersions(NodeShell node, NodeRole role) {
    Map<Component, String> versions = new LinkedHashMap<>();
    boolean server = role == NodeRole.CONTROL_PLANE;
    String usual = K3sProgram.running(node, server ? flavor.server() : flavor.agent());
    String running =
        usual.isEmpty()
            ? flavor.service(node).map(own -> K3sProgram.running(node, own)).orElse("")
            : usual;
    if (server) {
      SERVER.forEach(component -> versions.put(component, running));
      if (etcd) {
        versions.put(Component.ETCD, etcd(node));
      }
    }
    NODE.forEach(component -> versions.put(component, running));
    return versions;
  }

  @Override
  public Map<Component, Component> inside() {
    return Map.of(
        Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_APISERVER,
        Component.KUBE_SCHEDULER, Component.KUBE_APISERVER,
        Component.KUBE_PROXY, Component.KUBELET);
  }

  @Override
  public List<String> programs() {
    return List.of("etcdctl", "etcdutl", "sqlite3", "ctr");
  }

  @Override
  public void readLogs(NodeShell node, BiConsumer<String, String> keep) {
    Set<K3sService> services = new LinkedHashSet<>(flavor.services());
    flavor.service(node).ifPresent(services::add);
    for (K3sService service : services) {
      CommandResult log = node.run(service.log());
      if (log.succeeded() && !log.stdout().isBlank()) {
        keep.accept(service.unit(), log.stdout());
      }
    }
  }

  private String etcd(NodeShell node) {
    CommandResult status = node.run(Command.of(Etcd.status(flavor.files(node).etcdCredentials())));
    if (!status.succeeded()) {
      return "";
    }
    try {
      return JSON.readTree(status.stdout()).at("/0/Status/version").asText();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "etcdctl endpoint status: expected JSON, observed " + status.stdout(), e);
    }
  }
}
