package dev.firedrill.operations.upgrade;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import java.util.List;

/**
 * Copies the container images of a release to every node, like {@code kubeadm config images pull}.
 * Run it before the upgrade: the upgrade of the first control plane node replaces kube-proxy on all
 * nodes. A node without the new image would have no kube-proxy, and would send connections to
 * deleted pods until its own upgrade.
 *
 * @param to the version of the images
 */
public record LoadImages(Version to) implements Operation {

  @Override
  public List<String> changes() {
    return List.of("every node gets the container images of " + to + "; no pod uses them yet");
  }

  @Override
  public String run(OperationContext context) {
    List<NodeName> nodes = context.cluster().topology().nodes();
    nodes.forEach(node -> context.cluster().releases().loadImages(node, to));
    return context.distribution().installation().needsImages()
        ? "the container images of " + to + " are on " + nodes.size() + " nodes"
        : "%d nodes have the images that came with the release %s, if any; they pull the others when they need them"
            .formatted(nodes.size(), to);
  }
}
