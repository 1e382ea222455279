package dev.firedrill.run.cluster;

import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import java.util.List;
import java.util.Optional;

/** All available backends. */
public record Backends(List<Backend> all) {

  private static final String ALL = "all";

  public static Backends standard() {
    return new Backends(
        List.of(
            new SimulatedBackend(),
            SimulatedBackend.ofK3s(),
            SimulatedBackend.ofRke2(),
            new ContainerBackend(new KubeadmDistribution()),
            new ContainerBackend(new K3sDistribution()),
            new ContainerBackend(K3sDistribution.rke2()),
            ContainerBackend.kind()));
  }

  /**
   * Returns the backend with this name.
   *
   * @throws CommandRefused if there is none; the message names all backends
   */
  public Backend named(String name) {
    return find(name).orElseThrow(() -> new CommandRefused(List.of(unknown(name))));
  }

  /**
   * Returns the backends in the list, without duplicates, in the order of this object.
   *
   * @param names separated by commas; {@code all} means every backend
   * @throws CommandRefused with all unknown names
   */
  public List<Backend> listed(String names) {
    List<String> asked = List.of(names.split(",", -1));
    List<String> unknown =
        asked.stream()
            .filter(name -> !name.equals(ALL) && find(name).isEmpty())
            .map(this::unknown)
            .toList();
    if (!unknown.isEmpty()) {
      throw new CommandRefused(unknown);
    }
    return all.stream()
        .filter(backend -> asked.contains(ALL) || asked.contains(backend.name()))
        .toList();
  }

  private Optional<Backend> find(String name) {
    return all.stream().filter(backend -> backend.name().equals(name)).findFirst();
  }

  private String unknown(String name) {
    return "--backend: unknown backend \"%s\"; available: %s"
        .formatted(name, all.stream().map(Backend::name).toList());
  }
}
