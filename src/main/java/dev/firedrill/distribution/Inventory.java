package dev.firedrill.distribution;

import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Lists the running components of a node, based on their processes. */
public interface Inventory {

  /**
   * The version of every component that must run on a node with that role; empty if the component
   * does not run.
   */
  Map<Component, String> runningVersions(NodeShell node, NodeRole role);

  /**
   * The components that run in the process of another component, mapped to that component. They
   * have its version and no container.
   */
  Map<Component, Component> inside();

  /**
   * The programs that operations run on a node. If a killed Firedrill process started one, it may
   * still run.
   */
  List<String> programs();

  /**
   * Reads the end of the log of every component on the node.
   *
   * @param keep receives a unique name and the text of each log
   */
  void readLogs(NodeShell node, BiConsumer<String, String> keep);

  /** True if each node runs kube-proxy without a DaemonSet. */
  default boolean startsKubeProxy() {
    return inside().containsKey(Component.KUBE_PROXY);
  }
}
