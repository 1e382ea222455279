package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets the scheduler of Kubernetes place the pods for which a cluster has another scheduler.
 *
 * @param cluster the changed cluster
 * @param names the names of these schedulers
 */
public record OtherSchedulers(ClusterObjects cluster, Set<String> names) {

  private static final String FIELD = "schedulerName";

  /** Changes a copy of the objects. */
  public static OtherSchedulers replacedIn(ClusterObjects cluster) {
    Set<String> names = new TreeSet<>();
    List<ApiObject> objects = new ArrayList<>();
    for (ApiObject object : cluster.objects()) {
      Set<String> found = new TreeSet<>(object.spec().findValuesAsText(FIELD));
      // In the schema of a custom resource, the field has no text.
      found.removeAll(Set.of("default-scheduler", ""));
      if (found.isEmpty() || ApiObject.isCustom(object.group())) {
        objects.add(object);
        continue;
      }
      names.addAll(found);
      ApiObject copy = object.copy();
      for (JsonNode pod : copy.spec().findParents(FIELD)) {
        ((ObjectNode) pod).remove(FIELD);
      }
      objects.add(copy);
    }
    return new OtherSchedulers(new ClusterObjects(objects, cluster.unread()), names);
  }
}
