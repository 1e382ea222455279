package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.model.Version;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.rehearse.objects.ServedKinds.Served;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads every object from the API server of the next version in each served version of the API, and
 * writes it back as a dry run.
 */
final class VersionChange {

  private static final int CONFLICT = 409;
  private static final int NOT_FOUND = 404;
  private static final Duration STARTING = Duration.ofSeconds(15);

  private final KubernetesClient client;
  private final Version to;
  private final Findings findings;
  private final TimeSource time;
  private int written;

  VersionChange(KubernetesClient client, Version to, Findings findings, TimeSource time) {
    this.time = time;
    this.client = client;
    this.to = to;
    this.findings = findings;
  }

  /**
   * Checks all objects.
   *
   * @param before the kinds that the former version served
   * @return the number of objects that were written back
   */
  int check(ServedKinds before) {
    ServedKinds now = ServedKinds.read(client);
    Set<String> writtenBack = new HashSet<>();
    for (Served kind : now.all()) {
      if (kind.verbs().containsAll(Set.of("list", "update")) && !kind.kind().equals("Event")) {
        List<JsonNode> objects = objects(kind);
        if (writtenBack.add(kind.groupKind())) {
          objects.forEach(object -> write(kind, (ObjectNode) object));
        }
      }
    }
    for (Served gone : before.preferred()) {
      if (gone.verbs().contains("list") && !writtenBack.contains(gone.groupKind())) {
        removed(gone, now);
      }
    }
    return written;
  }

  /** An API server that has just started refuses custom resources for a moment. */
  private List<JsonNode> objects(Served kind) {
    try {
      List<JsonNode> items = new ArrayList<>();
      new Await(time)
          .until(
              new Condition<>(
                  "readable",
                  kind.resource(),
                  () -> new Poll.Done<>(ServedKinds.get(client, kind.all()))),
              STARTING)
          .path("items")
          .forEach(items::add);
      return items;
    } catch (WaitTimeout unreadable) {
      findings.add(
          new Finding(
              Severity.BLOCKER,
              kind.resource() + " (" + kind.apiVersion() + ")",
              "cannot be read: " + unreadable.getMessage(),
              "API server " + to,
              "install the program that converts these objects again, or remove this version from"
                  + " their definition"));
      return List.of();
    }
  }

  private void write(Served kind, ObjectNode object) {
    object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    ApiObject read = new ApiObject(object);
    try {
      client.raw(kind.in(read.namespace()) + "/" + read.name() + "?dryRun=All", "PUT", object);
      written++;
    } catch (KubernetesClientException refused) {
      if (refused.getCode() == CONFLICT || refused.getCode() == NOT_FOUND) {
        return;
      }
      findings.add(
          new Finding(
              Severity.BLOCKER,
              read.title(),
              "cannot be changed: " + Unread.reason(refused),
              "API server " + to,
              "correct the object before the upgrade"));
    }
  }

  private void removed(Served gone, ServedKinds now) {
    if (now.preferred().stream().anyMatch(kind -> kind.kind().equals(gone.kind()))) {
      return;
    }
    findings.add(
        new Finding(
            Severity.WARNING,
            gone.kind() + " (" + gone.apiVersion() + ")",
            "is not served any more",
            "API server " + to,
            "delete its objects, and stop the clients that use it"));
  }
}
