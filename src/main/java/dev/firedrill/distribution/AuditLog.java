package dev.firedrill.distribution;

import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;

/** The audit log of API servers ("Auditing" in the Kubernetes documentation). */
public interface AuditLog {
  /**
   * Configures the API server of this node, which then restarts. The log rotates at that size.
   * Repeatable.
   */
  void enable(NodeShell controlPlane, String policy, int megabytes);

  /** True if the API server of this node started after the last change of its settings. */
  boolean isCurrent(NodeShell controlPlane);

  /** Adds the settings to the API servers of future joins and upgrades. */
  void note(KubernetesClient client, int megabytes);

  /** The log on this node; empty if its API server writes none. */
  Optional<String> file(NodeShell controlPlane);
}
