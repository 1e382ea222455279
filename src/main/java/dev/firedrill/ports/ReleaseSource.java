package dev.firedrill.ports;

import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The source of the programs and container images of a release: a node image for containers, a
 * package repository for other machines.
 */
public interface ReleaseSource {

  /** True if the release is available. Operations check this before they start. */
  boolean has(Version version);

  /** What an upgrade to the release lacks, with the next step; empty if it is available. */
  default List<String> missing(Version version) {
    return has(version) ? List.of() : List.of("not available");
  }

  /** Makes the container images of the release available on the node. Repeatable. */
  void loadImages(NodeName node, Version version);

  /**
   * Replaces the installed program with that of the release. It does not restart the running
   * process; the operation does. Repeatable.
   */
  void install(NodeName node, Component program, Version version);

  /**
   * The program with the engine for network policies and the KMS plugin; only for machines of
   * rehearsals.
   */
  default Optional<Path> addOns() {
    return Optional.empty();
  }
}
