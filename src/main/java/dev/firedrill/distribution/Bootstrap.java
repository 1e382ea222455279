package dev.firedrill.distribution;

import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.ports.NodeShell;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates clusters and adds machines to them. */
public interface Bootstrap {

  /** True if an init or a join on this machine was completed. */
  boolean hasJoined(NodeShell node);

  /**
   * Reverts a complete or incomplete init or join on this machine.
   *
   * @return true if there was something to revert
   */
  boolean reset(NodeShell node);

  /** The files and folders of Kubernetes that a machine still has after {@link #reset}. */
  default List<String> leftovers(NodeShell node) {
    return List.of();
  }

  /** Creates the first control plane node. */
  void initialise(NodeShell first, Topology topology, Version version);

  /**
   * Creates a control plane node from restored files. It keeps the CAs and the etcd data on the
   * machine, also after an interrupted attempt.
   *
   * @param configuration the files of this node in the backup, with its flags and volumes; can be
   *     empty
   */
  void rebuild(
      NodeShell node,
      Machine machine,
      Topology topology,
      Version version,
      Map<String, byte[]> configuration);

  /** Creates a new ticket on a control plane node, for the join of one machine. */
  JoinTicket issueTicket(NodeShell controlPlane, NodeRole role);

  /** Joins the machine. */
  void join(NodeShell node, Machine machine, Topology topology, JoinTicket ticket);

  /**
   * The manifest of the pod network in the node image. Empty if clusters of this distribution have
   * a pod network from the start.
   */
  Optional<String> networkManifest(NodeShell controlPlane, String podSubnet);

  /** What an earlier machine with this node name left that prevents the join; empty if nothing. */
  default Optional<String> nameConflict(NodeShell node, KubernetesClient client) {
    return Optional.empty();
  }

  /**
   * The files that the flags of a control plane node name. A control plane node needs them before
   * it joins.
   */
  default List<String> namedFiles(NodeShell controlPlane) {
    return List.of();
  }

  /**
   * Lets a part of the ticket expire, as the cluster does after its lifetime: the token, or else
   * the certificate key.
   */
  default void expire(KubernetesClient client, JoinTicket ticket, boolean token) {
    throw new UnsupportedOperationException("the tickets of this distribution do not expire");
  }
}
