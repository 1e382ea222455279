package dev.firedrill.distribution.k3s;

import dev.firedrill.model.Component;
import dev.firedrill.ports.Installation;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.Optional;

/**
 * k3s is one program, which also contains containerd and the control plane. RKE2 needs images for
 * both.
 */
record K3sInstallation(Flavor flavor, List<String> tools) implements Installation {

  @Override
  public List<Component> programs() {
    return List.of(flavor.component());
  }

  @Override
  public String path(NodeShell node, Component program) {
    return flavor.files(node).program();
  }

  @Override
  public List<String> ctr(NodeShell node) {
    K3sFiles paths = flavor.files(node);
    return flavor == Flavor.RKE2
        ? List.of(paths.data() + "/bin/ctr", "--address", "/run/k3s/containerd/containerd.sock")
        // As through the link that the installer creates, which can be missing.
        : List.of("bash", "-c", "exec -a ctr \"$0\" \"$@\"", paths.program());
  }

  /** As in "Air-Gap Install" of the k3s documentation. */
  @Override
  public Optional<String> imageFolder(NodeShell node) {
    return Optional.of(flavor.files(node).agent() + "/images");
  }

  @Override
  public boolean needsImages() {
    return flavor == Flavor.RKE2;
  }
}
