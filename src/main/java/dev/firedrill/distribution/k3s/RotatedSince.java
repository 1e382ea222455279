package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.distribution.CertificateFiles;
import dev.firedrill.distribution.CertificatePlace;
import dev.firedrill.distribution.CertificatePlace.Kind;
import dev.firedrill.distribution.NodeCertificate;
import dev.firedrill.model.NodeRole;
import dev.firedrill.ports.NodeShell;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Detects a server that still uses certificates from before a rotation. File times do not help,
 * because k3s writes these files at each start and reads most of them again later. But each start
 * creates missing files and deletes the request to renew the serving certificate. It also gives the
 * kubelet a new certificate, which the kubelet reads only once.
 */
final class RotatedSince {

  private RotatedSince() {}

  /** A file that was changed or deleted after the server started, if any. */
  static Optional<String> start(Flavor flavor, NodeShell server) {
    K3sFiles paths = flavor.files(server);
    if (RequiredCommand.exists(server, paths.renewListener())) {
      return Optional.of(paths.renewListener());
    }
    List<CertificatePlace> places =
        K3sPlaces.of(paths, NodeRole.CONTROL_PLANE).stream()
            .filter(CertificatePlace::isLeaf)
            .toList();
    return places.stream()
        .filter(place -> !RequiredCommand.exists(server, place.file()))
        .map(place -> place.file() + " was deleted")
        .findFirst()
        .or(
            () ->
                places.stream()
                    .filter(place -> place.kind() == Kind.AGENT_SERVING)
                    .filter(place -> isServedFromBefore(server, place))
                    .map(CertificatePlace::file)
                    .findFirst());
  }

  /** False if the kubelet does not serve yet, because it is still starting. */
  private static boolean isServedFromBefore(NodeShell server, CertificatePlace place) {
    Optional<Instant> served = K3sPlaces.KUBELET.on(server).map(NodeCertificate::notAfter);
    return served
        .filter(
            end ->
                CertificateFiles.read(server, place).stream()
                    .noneMatch(each -> each.notAfter().equals(end)))
        .isPresent();
  }
}
