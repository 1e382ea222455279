package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.BLOCKER;
import static dev.firedrill.review.Finding.Severity.NOTE;
import static dev.firedrill.review.Finding.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the API server which pods it admits, with dry runs ("Pod Security Admission" in the
 * Kubernetes documentation).
 */
public record PodSecurity(KubernetesClient client) {
  /** The start of the labels of a namespace; the mode follows. */
  public static final String LABEL = "pod-security.kubernetes.io/";

  /** The levels, the most permissive first. */
  public static final List<String> LEVELS = List.of("privileged", "baseline", "restricted");

  private static final String TOPIC = "Pod Security";
  private static final String VIOLATES = "violates PodSecurity";
  private static final String FIX =
      "set these fields in the pod template, or keep a lower level for the namespace";

  /**
   * Why the API server refuses a new pod of the workload in its own namespace; empty if it admits
   * one.
   */
  public Optional<String> refusal(PodOwner workload) {
    return refusal(workload.namespace(), pod(workload));
  }

  /**
   * Why the API server refuses this pod; empty if it admits it. A full quota is no refusal of the
   * pod.
   */
  public Optional<String> refusal(String namespace, ObjectNode pod) {
    try {
      String answer =
          client.raw("/api/v1/namespaces/" + namespace + "/pods?dryRun=All", "POST", pod);
      return answer == null ? Optional.of("the namespace does not exist") : Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() / 100 != 4 || e.getStatus() == null) {
        throw e;
      }
      return Optional.of(
              e.getStatus().getMessage().replaceFirst("^pods \"[^\"]*\" is forbidden: ", ""))
          .filter(why -> !why.startsWith("exceeded quota"));
    }
  }

  /**
   * Why the workload does not meet the level. The question needs an empty namespace with that
   * level, which stays.
   */
  public Optional<String> violation(PodOwner workload, String level) {
    String namespace = "firedrill-" + level;
    if (client.serviceAccounts().inNamespace(namespace).withName("probe").get() == null) {
      client
          .resource(
              new NamespaceBuilder()
                  .withNewMetadata()
                  .withName(namespace)
                  .addToLabels(LABEL + "enforce", level)
                  .endMetadata()
                  .build())
          .serverSideApply();
      client
          .resource(
              new ServiceAccountBuilder()
                  .withNewMetadata()
                  .withName("probe")
                  .withNamespace(namespace)
                  .endMetadata()
                  .build())
          .serverSideApply();
    }
    ObjectNode pod = pod(workload);
    pod.withObject("/spec")
        .put("serviceAccountName", "probe")
        .remove(List.of("serviceAccount", "priorityClassName", "runtimeClassName"));
    return refusal(namespace, pod);
  }

  private static ObjectNode pod(PodOwner workload) {
    ObjectNode pod = ApiObject.parse("{}").json().put("apiVersion", "v1").put("kind", "Pod");
    ObjectNode metadata = pod.putObject("metadata").put("name", "firedrill-dry-run");
    List.of("labels", "annotations")
        .forEach(key -> metadata.set(key, workload.template().path("metadata").get(key)));
    pod.set("spec", workload.pod().deepCopy());
    ObjectNode spec =
        pod.withObject("/spec")
            .remove(List.of("priority", "preemptionPolicy", "overhead", "ephemeralContainers"));
    for (JsonNode claim : workload.object().spec().path("volumeClaimTemplates")) {
      String name = claim.at("/metadata/name").asText();
      spec.withArray("volumes")
          .removeIf(volume -> volume.path("name").asText().equals(name))
          .addObject()
          .put("name", name)
          .putObject("persistentVolumeClaim")
          .put("claimName", name);
    }
    return pod;
  }

  /** The level of a namespace in that mode. */
  public static String level(ObjectSet objects, String namespace, String mode) {
    return objects.labelsOf(namespace).path(LABEL + mode).asText(LEVELS.get(0));
  }

  /** Adds the strictest level that each workload meets, and what it needs for the next one. */
  public void audit(ObjectSet objects, Review review) {
    Review.Sheet table = review.table(TOPIC, "Workload", "Enforced", "Meets", "Fix for restricted");
    for (PodOwner workload : objects.workloads()) {
      Optional<String> strict = violation(workload, "restricted");
      String meets =
          strict.isEmpty()
              ? "restricted"
              : !strict.get().contains(VIOLATES)
                  ? "unknown"
                  : violation(workload, "baseline").isEmpty() ? "baseline" : "privileged";
      table.row(
          workload.title(),
          level(objects, workload.namespace(), "enforce"),
          meets,
          strict.orElse("").replaceFirst(VIOLATES + " \\S+ ", ""));
      refusal(workload).ifPresent(why -> refused(workload, why, review));
    }
  }

  /** Adds a workload whose pods the API server refuses. */
  public static void refused(PodOwner workload, String why, Review review) {
    review.add(
        BLOCKER,
        workload.title(),
        "running pods stay, but the API server refuses each new one: " + why,
        TOPIC,
        why.contains(VIOLATES) ? FIX : "correct the pod template, or create the missing object");
  }

  /** Adds what the labels after a change do to the workloads. */
  public void forecast(ObjectSet before, ObjectSet after, Review review) {
    for (PodOwner workload : after.workloads()) {
      String namespace = workload.namespace();
      Optional<PodOwner> was =
          before
              .find(workload.object().kind(), namespace, workload.object().name())
              .map(PodOwner::new);
      boolean same = was.filter(old -> old.template().equals(workload.template())).isPresent();
      for (String mode : List.of("enforce", "warn", "audit")) {
        String level = level(after, namespace, mode);
        if (LEVELS.indexOf(level) > 0 && !(same && level.equals(level(before, namespace, mode)))) {
          if (mode.equals("enforce")) {
            violation(workload, level).ifPresent(why -> refused(workload, why, review));
            order(before, namespace, level, review);
          } else if (!level.equals(level(after, namespace, "enforce"))) {
            violation(workload, level)
                .ifPresent(
                    why ->
                        review.add(
                            WARNING,
                            workload.title(),
                            why,
                            TOPIC,
                            "set these fields before you enforce the level"));
          }
        }
      }
      if (!same) {
        users(workload, was, review);
      }
    }
  }

  private static void order(ObjectSet before, String namespace, String level, Review review) {
    if (before.find("Namespace", "", namespace).isPresent()
        && Stream.of("enforce", "warn")
            .allMatch(
                mode -> LEVELS.indexOf(level(before, namespace, mode)) < LEVELS.indexOf(level))) {
      review.add(
          NOTE,
          "Namespace " + namespace,
          "enforces %s without an earlier warning".formatted(level),
          TOPIC,
          "set warn and audit first: they also show pods that exist only for a short time");
    }
  }

  /** The kubelet checks the user of an image. The API server cannot. */
  private static void users(PodOwner workload, Optional<PodOwner> was, Review review) {
    if (dependsOnImage(workload) && was.filter(old -> !dependsOnImage(old)).isPresent()) {
      review.add(
          WARNING,
          workload.title(),
          "has runAsNonRoot, but no runAsUser above 0; the kubelet refuses an image that runs as root",
          TOPIC,
          "set runAsUser, or check that each image has a numeric user");
    }
  }

  private static boolean dependsOnImage(PodOwner workload) {
    String required = "/securityContext/runAsNonRoot";
    String user = "/securityContext/runAsUser";
    return workload.containers().stream()
        .anyMatch(
            each ->
                each.at(required).asBoolean(workload.pod().at(required).asBoolean())
                    && each.at(user).asInt(workload.pod().at(user).asInt()) == 0);
  }
}
