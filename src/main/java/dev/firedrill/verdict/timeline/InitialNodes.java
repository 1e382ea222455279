package dev.firedrill.verdict.timeline;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.history.Observation.RunStarted;
import dev.firedrill.model.AgentPlacement;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.NodeRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The nodes at the start of the run. All lists are sorted by name, so that equal histories give
 * equal verdicts.
 *
 * @param roles the role of each node; empty if the history does not contain the nodes
 */
public record InitialNodes(Map<NodeName, NodeRole> roles) {

  private static final List<Component> EVERYWHERE =
      List.of(Component.KUBELET, Component.KUBE_PROXY);
  private static final List<Component> ON_CONTROL_PLANES =
      List.of(
          Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_SCHEDULER);

  public static InitialNodes of(History history) {
    return new InitialNodes(
        history.first(RunStarted.class).map(RunStarted::nodes).orElse(Map.of()));
  }

  /**
   * Returns where the kubelets of control plane nodes run. The default is {@link
   * AgentPlacement#BESIDE}.
   */
  public static AgentPlacement agents(History history) {
    return history.first(RunStarted.class).map(RunStarted::agents).orElse(AgentPlacement.BESIDE);
  }

  public List<NodeName> all() {
    return roles.keySet().stream().sorted().toList();
  }

  public List<NodeName> controlPlanes() {
    return all().stream().filter(node -> roles.get(node) == NodeRole.CONTROL_PLANE).toList();
  }

  public List<NodeName> workers() {
    return all().stream().filter(node -> roles.get(node) == NodeRole.WORKER).toList();
  }

  /** Returns all components that must run and that have the version of the cluster. */
  public List<ComponentInstance> expectedComponents(History history) {
    List<ComponentInstance> expected = new ArrayList<>();
    for (NodeName node : controlPlanes()) {
      ON_CONTROL_PLANES.forEach(component -> expected.add(new ComponentInstance(component, node)));
    }
    List<Component> everywhere =
        isWithoutKubeProxy(history) ? List.of(Component.KUBELET) : EVERYWHERE;
    for (NodeName node : all()) {
      everywhere.forEach(component -> expected.add(new ComponentInstance(component, node)));
    }
    return List.copyOf(expected);
  }

  /** True if kube-proxy was absent in all observations, as with a pod network that replaces it. */
  public static boolean isWithoutKubeProxy(History history) {
    Supplier<Stream<ComponentSeen>> proxies =
        () ->
            history
                .of(ComponentSeen.class)
                .filter(seen -> seen.component().equals(Component.KUBE_PROXY));
    return proxies.get().findAny().isPresent()
        && proxies.get().allMatch(seen -> seen.version().isEmpty());
  }
}
