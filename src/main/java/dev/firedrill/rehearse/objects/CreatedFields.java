package dev.firedrill.rehearse.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import java.util.List;

/** Fields that have to differ when an object is created again. */
public final class CreatedFields {

  /** Labels that the Job controller sets. The API refuses them in a new Job. */
  private static final List<String> OF_A_JOB =
      List.of("controller-uid", "batch.kubernetes.io/controller-uid");

  private static final List<String> BUILT_IN_FINALIZERS =
      List.of("kubernetes.io/", "batch.kubernetes.io/", "foregroundDeletion", "orphan");

  private CreatedFields() {}

  /** Changes the object itself. */
  public static void adapt(ApiObject object) {
    // Nobody removes the finalizer of a program that does not run in the copy.
    if (object.metadata().path("finalizers") instanceof ArrayNode finalizers) {
      finalizers.removeIf(
          each -> BUILT_IN_FINALIZERS.stream().noneMatch(each.asText()::startsWith));
    }
    if (!(object.spec() instanceof ObjectNode spec)) {
      return;
    }
    switch (object.kind()) {
      case "Pod" -> spec.remove("ephemeralContainers");
      case "Service" -> spec.remove("healthCheckNodePort");
      case "CronJob" -> spec.put("suspend", true);
      case "Job" -> job(object, spec);
      default -> {}
    }
  }

  private static void job(ApiObject object, ObjectNode spec) {
    if (spec.path("manualSelector").asBoolean()) {
      return;
    }
    spec.remove("selector");
    for (JsonNode labels :
        List.of(
            object.metadata().path("labels"),
            spec.path("template").path("metadata").path("labels"))) {
      if (labels instanceof ObjectNode some) {
        some.remove(OF_A_JOB);
      }
    }
  }
}
