package dev.firedrill.ports;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import java.util.Optional;

/** A cluster as operations use it, independent of its backend. */
public interface Cluster extends Capabilities {

  /** The machines and their addresses. */
  Topology topology();

  /**
   * True if the nodes are machines with a shell, a kubelet and kube-proxy. A copy of a cluster has
   * only its API.
   */
  default boolean hasMachines() {
    return true;
  }

  /** Commands and files on one machine. */
  NodeShell shell(NodeName node);

  /** The Kubernetes API; usable once the first control plane is initialised. */
  KubernetesAccess kubernetes();

  /** The etcd members; usable once the first control plane is initialised. */
  EtcdAdmin etcd();

  /** The source of programs and container images. */
  ReleaseSource releases();

  /** The clock. */
  TimeSource time();

  /** Runs periodic tasks if the time is virtual; empty if threads and a real clock do. */
  default Optional<Background> background() {
    return Optional.empty();
  }

  /** Connections to a simulated network; empty if the cluster uses the network of this machine. */
  default Optional<Traffic> traffic() {
    return Optional.empty();
  }

  /**
   * True if Firedrill created the machines, so that they have the image of its test application.
   */
  default boolean isRehearsal() {
    return true;
  }
}
