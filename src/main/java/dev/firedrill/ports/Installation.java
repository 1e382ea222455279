package dev.firedrill.ports;

import dev.firedrill.model.Component;
import java.util.List;
import java.util.Optional;

/** Where the machines of a distribution keep the programs and images that an upgrade replaces. */
public interface Installation {

  /** The programs of a release. */
  List<Component> programs();

  /** The path of a program on a machine. */
  String path(NodeShell node, Component program);

  /** The start of a command line of {@code ctr} for the container runtime of a machine. */
  List<String> ctr(NodeShell node);

  /** The folder whose archives the machine imports at each start, and protects from deletion. */
  default Optional<String> imageFolder(NodeShell node) {
    return Optional.empty();
  }

  /** True if the control plane of a new release cannot start without new container images. */
  boolean needsImages();

  /** The programs that operations need on control plane nodes and that no release contains. */
  List<String> tools();
}
