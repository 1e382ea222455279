package dev.firedrill.distribution.k3s;

import dev.firedrill.distribution.ControlPlane;
import dev.firedrill.model.Component;
import dev.firedrill.ports.NodeShell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A k3s server is one process that includes etcd, so its components stop and start together. */
class K3sControlPlane implements ControlPlane {

  private final Flavor flavor;
  private final String server;

  K3sControlPlane(Flavor flavor) {
    this.flavor = flavor;
    this.server = flavor + "-server";
  }

  @Override
  public List<String> parts() {
    return List.of(server);
  }

  @Override
  public void park(NodeShell controlPlane) {
    flavor.server(controlPlane).disable(controlPlane);
  }

  @Override
  public void start(NodeShell controlPlane) {
    flavor.server(controlPlane).enableAndLetStart(controlPlane);
  }

  @Override
  public void suspend(NodeShell controlPlane) {
    // A stopped service does not start again by itself.
  }

  @Override
  public void resume(NodeShell controlPlane) {
    flavor.server(controlPlane).letStart(controlPlane);
  }

  @Override
  public void end(NodeShell controlPlane) {
    flavor.server(controlPlane).stop(controlPlane);
  }

  @Override
  public void stopEtcd(NodeShell controlPlane) {
    park(controlPlane);
    end(controlPlane);
  }

  @Override
  public void startEtcd(NodeShell controlPlane) {
    start(controlPlane);
  }

  @Override
  public List<String> left(NodeShell controlPlane) {
    List<String> left = new ArrayList<>();
    if (flavor.server(controlPlane).isLeft(controlPlane)) {
      left.add(server);
    }
    if (new ClusterReset(flavor).isRunning(controlPlane)) {
      left.add("an unfinished cluster reset");
    }
    return left;
  }

  @Override
  public boolean hasEtcdLeft(NodeShell controlPlane) {
    return !left(controlPlane).isEmpty();
  }

  @Override
  public List<String> running(NodeShell controlPlane) {
    return flavor.server(controlPlane).process(controlPlane).isEmpty() ? List.of() : parts();
  }

  @Override
  public String instance(NodeShell controlPlane, Component component) {
    return flavor.server(controlPlane).process(controlPlane);
  }

  @Override
  public Map<String, String> olderThanTheirCertificates(NodeShell controlPlane) {
    return RotatedSince.start(flavor, controlPlane)
        .map(file -> Map.of(server, file))
        .orElse(Map.of());
  }
}
