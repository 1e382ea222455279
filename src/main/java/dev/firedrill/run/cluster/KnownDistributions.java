package dev.firedrill.run.cluster;

import dev.firedrill.backend.remote.ClusterFiles;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.distribution.kubeadm.KubeadmDistribution;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import java.util.List;
import java.util.stream.Stream;

/** The distributions that are supported with an inventory. */
final class KnownDistributions {

  private KnownDistributions() {}

  /**
   * Returns the name if the distribution is supported.
   *
   * @throws IllegalArgumentException with the reason if it is not
   */
  static String operable(String name) {
    named(name);
    return name;
  }

  /** Returns the distribution with this name. */
  static Distribution named(String name) {
    return Stream.of(new KubeadmDistribution(), new K3sDistribution())
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "\"" + name + "\" is not a distribution; expected kubeadm or k3s"));
  }

  /** Returns the known releases of the distribution, oldest first. */
  static List<Version> releases(Distribution distribution) {
    return Releases.known().of(distribution.name());
  }

  /** Returns the paths of the administrator credentials on a control plane node. */
  static ClusterFiles files(Distribution distribution) {
    return new ClusterFiles(
        distribution.adminKubeconfig(),
        node -> {
          Etcd.Credentials etcd = distribution.etcdCredentials(node);
          return List.of(etcd.ca(), etcd.certificate(), etcd.key());
        },
        distribution::apiPort);
  }
}
