package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.KubeProxy;
import dev.firedrill.model.EtcdMember;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.operations.etcd.EtcdMembers;
import dev.firedrill.operations.node.DrainedNode;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Removes a drained node from the cluster: resets its machine and deletes its Node object. The
 * machine can then join again. A control plane node also leaves the etcd cluster.
 *
 * @param name the node
 */
public record ResetNode(NodeName name) implements Operation {

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "Kubernetes is removed from the machine of node " + name,
        "node " + name + " is deleted from the API");
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();
    DrainedNode.require(context, name, "removing node " + name);
    if (context.cluster().topology().etcdNodes().contains(name)) {
      requireOtherMembers(context);
    }
    boolean reset = context.distribution().bootstrap().reset(context.shell(name));
    String cut = reset ? closeNodePorts(context) : "";
    NodeObjects.delete(client, name);
    List<String> left = context.distribution().bootstrap().leftovers(context.shell(name));
    return "node "
        + name
        + (reset ? " is removed" : " was already removed")
        + cut
        + (left.isEmpty() ? "" : "; the machine keeps " + String.join(", ", left));
  }

  private void requireOtherMembers(OperationContext context) {
    EtcdMembers members = new EtcdMembers(context);
    List<EtcdMember> present = members.all();
    int nodes = context.cluster().topology().etcdNodes().size();
    if (present.size() < nodes) {
      throw new OperationFailed(
          "removing control plane node " + name,
          "%d etcd members".formatted(nodes),
          "%d, because another node was removed before".formatted(present.size()),
          "let that node join again first; nothing was changed");
    }
    List<NodeName> others = new ArrayList<>(members.unhealthy(present));
    others.remove(name);
    if (!others.isEmpty()) {
      throw new OperationFailed(
          "removing control plane node " + name,
          "healthy etcd members on all other nodes",
          "unhealthy members on " + others,
          "repair these members first, see docs/recover-etcd.md; nothing was changed");
    }
  }

  /** Without the Node object, other nodes have no route for the answers to these connections. */
  private String closeNodePorts(OperationContext context) {
    NodeShell shell = context.shell(name);
    try {
      if (KubeProxy.closeNodePorts(shell)) {
        context.await(
            new Condition<>(
                "closed",
                "the connections through node " + name,
                () -> Poll.when(!KubeProxy.forwards(shell), () -> "open")),
            Duration.ofSeconds(90));
      }
      return "";
    } catch (WaitTimeout open) {
      return "; connections through its NodePorts were still open after 90 s";
    }
  }
}
