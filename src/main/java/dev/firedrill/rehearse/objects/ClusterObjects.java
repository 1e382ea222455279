package dev.firedrill.rehearse.objects;

import dev.firedrill.model.Version;
import dev.firedrill.review.ApiObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The objects of a cluster.
 *
 * @param objects all objects that were read
 * @param unread what could not be read
 */
public record ClusterObjects(List<ApiObject> objects, List<Unread> unread) {

  /** Copies the lists. */
  public ClusterObjects {
    objects = List.copyOf(objects);
    unread = List.copyOf(unread);
  }

  public Stream<ApiObject> of(String kind) {
    return objects.stream().filter(object -> object.is(kind));
  }

  /**
   * The version of the cluster: that of its newest kubelet, which is not newer than an API server.
   */
  public Optional<Version> version() {
    return of("Node")
        .map(node -> node.status().path("nodeInfo").path("kubeletVersion").asText())
        .filter(version -> !version.isEmpty())
        .map(Version::parse)
        .max(Comparator.naturalOrder());
  }
}
