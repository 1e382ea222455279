package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.rehearse.objects.ServedKinds.Served;
import dev.firedrill.review.ApiObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the objects of a cluster with GET requests only, page by page. */
public final class ClusterReader {

  private static final int PAGE = 500;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;

  /** Kinds that say what happened, and no other program reads. */
  private static final Set<String> RECORDS =
      Set.of("Event", "PodMetrics", "NodeMetrics", "ComponentStatus", "Endpoints");

  private final KubernetesClient client;
  private final boolean withValues;
  private final Consumer<String> progress;

  /**
   * Does not read yet.
   *
   * @param withValues true to read also the values of Secrets, ConfigMaps and environment variables
   * @param progress receives a line for each kind with many objects
   */
  public ClusterReader(KubernetesClient client, boolean withValues, Consumer<String> progress) {
    this.client = client;
    this.withValues = withValues;
    this.progress = progress;
  }

  public ClusterObjects read() {
    ServedKinds served = ServedKinds.read(client);
    List<ApiObject> objects = new ArrayList<>();
    List<Unread> unread = new ArrayList<>(served.unavailable());
    for (Served kind : served.preferred()) {
      if (kind.verbs().contains("list") && !RECORDS.contains(kind.kind())) {
        try {
          objects.addAll(read(kind));
        } catch (KubernetesClientException refused) {
          unread.add(unread(kind.title(), refused, Unread.Cause.OBJECTS_UNREADABLE));
        }
      }
    }
    return new ClusterObjects(objects, unread);
  }

  public static Unread unread(
      String what, KubernetesClientException refused, Unread.Cause otherwise) {
    boolean forbidden = refused.getCode() == UNAUTHORIZED || refused.getCode() == FORBIDDEN;
    return new Unread(what, Unread.reason(refused), forbidden ? Unread.Cause.FORBIDDEN : otherwise);
  }

  private List<ApiObject> read(Served kind) {
    List<ApiObject> objects = new ArrayList<>();
    String next = "";
    do {
      JsonNode page = ServedKinds.get(client, kind.all() + "?limit=" + PAGE + next);
      for (JsonNode item : page.path("items")) {
        ObjectNode json = (ObjectNode) item;
        json.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        ApiObject object = new ApiObject(json);
        if (!withValues) {
          Redaction.apply(object);
        }
        objects.add(object);
      }
      String token = page.path("metadata").path("continue").asText();
      next = token.isEmpty() ? "" : "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
      if (objects.size() >= PAGE) {
        progress.accept("read %d %s".formatted(objects.size(), kind.resource()));
      }
    } while (!next.isEmpty());
    return objects;
  }
}
