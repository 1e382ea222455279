package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.network.Listener;
import java.util.List;
import java.util.Optional;

/** Runs etcd and the control plane for a server: in its process, or as static pods. */
interface ServerComponents {

  void startEtcd(List<String> command);

  /** Empty while there is no member to ask. */
  Optional<EtcdMember> etcd();

  void startApiServer(List<String> command);

  boolean isApiReady();

  void startControllers(List<String> controllerManager, List<String> scheduler);

  /** True if machines join this server at that listener. */
  boolean serves(Listener listener);

  /** Ends all that ends with the process of the server. */
  void end();
}
