package dev.firedrill.distribution;

import dev.firedrill.model.Machine;
import dev.firedrill.ports.NodeShell;
import java.util.List;

/** Installs etcd on machines of its own, and gives the control plane access to it. */
public interface ExternalEtcd {

  /** True if the machine has a member, also a stopped one. */
  boolean isInstalled(NodeShell machine);

  /**
   * Installs a member, which stays stopped until {@link ControlPlane#startEtcd}. It keeps existing
   * data and certificates, also after an interrupted attempt.
   *
   * @param signers the machines that may have the CA of etcd; otherwise the machine creates one
   * @param members every member of the new cluster as {@code name=peer-url}
   */
  void install(Signers signers, NodeShell shell, Machine machine, List<String> members);

  /**
   * Copies the CA certificate of etcd and a client certificate to a control plane node, or to the
   * machine that becomes one.
   */
  void connect(NodeShell member, NodeShell controlPlane);

  /**
   * Configures the member for the installed release, and restarts it. Everything else in its
   * manifest stays.
   */
  void upgrade(NodeShell shell, Machine machine);
}
