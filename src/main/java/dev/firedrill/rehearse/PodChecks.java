package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.model.DurationText;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what the pods of workloads need and the cluster lacks, and what they do when they are
 * evicted. The copy runs no containers, so its drains cannot show this.
 */
final class PodChecks {

  private static final String SEEN = "objects of the cluster";

  /** The time limit of a drain in the runbook. */
  private static final Duration DRAIN = Duration.ofMinutes(5);

  /** Every namespace gets it from a controller. */
  private static final String PUBLISHED = "ConfigMap kube-root-ca.crt";

  private final ClusterObjects cluster;
  private final Findings findings;
  private final Map<String, ApiObject> present;
  private final Set<String> kinds;

  /** Objects that are needed, of kinds that the input does not contain. */
  private final Map<String, Set<String>> unknown = new TreeMap<>();

  PodChecks(ClusterObjects cluster, Findings findings) {
    this.cluster = cluster;
    this.findings = findings;
    this.present =
        cluster.objects().stream()
            .collect(Collectors.toMap(ApiObject::title, each -> each, (earlier, later) -> later));
    this.kinds = cluster.objects().stream().map(ApiObject::kind).collect(Collectors.toSet());
  }

  void check() {
    for (String kind : List.of("Deployment", "StatefulSet", "DaemonSet")) {
      cluster.of(kind).forEach(workload -> template(workload, workload.spec().path("template")));
    }
    unknown.forEach(
        (kind, names) ->
            add(
                Severity.NOTE,
                "Objects of kind " + kind,
                "the input has none, so it is unknown whether those that pods need exist: "
                    + String.join(", ", names),
                "check that they exist, or add them to the input"));
    cluster.of("Job").forEach(this::job);
  }

  private void template(ApiObject workload, JsonNode template) {
    JsonNode pod = template.path("spec");
    needed(pod).forEach((needed, keys) -> missing(workload, needed, keys));
    if (!pod.path("nodeName").asText().isEmpty() && !workload.is("DaemonSet")) {
      add(
          Severity.WARNING,
          workload.title(),
          "has a nodeName, so its pods return to node %s while that is upgraded"
              .formatted(pod.path("nodeName").asText()),
          "remove nodeName, or accept that these pods restart with their node");
    }
    long seconds = pod.path("terminationGracePeriodSeconds").asLong();
    if (seconds > DRAIN.toSeconds()) {
      add(
          Severity.WARNING,
          workload.title(),
          "its pods may need %s to end, but a drain in the runbook waits for at most %s"
              .formatted(DurationText.text(Duration.ofSeconds(seconds)), DurationText.text(DRAIN)),
          "end these pods before the upgrade, or write a longer deadline for these drains");
    }
    for (JsonNode finalizer : template.path("metadata").path("finalizers")) {
      add(
          Severity.WARNING,
          workload.title(),
          "a drain waits until the controller of the finalizer %s has released each pod"
              .formatted(finalizer.asText()),
          "check that this controller runs, also while its own node is drained");
    }
  }

  private void missing(ApiObject workload, String needed, Set<String> keys) {
    String kind = needed.substring(0, needed.indexOf(' '));
    String name = needed.substring(kind.length() + 1);
    String path =
        kind.equals("PriorityClass")
            ? name
            : (workload.namespace().isEmpty() ? "default" : workload.namespace()) + "/" + name;
    ApiObject found =
        present.getOrDefault(
            kind + " " + path, workload.namespace().isEmpty() ? present.get(needed) : null);
    if (found != null) {
      missingKeys(workload, found, keys);
      return;
    }
    // Manifests of one application can need objects that the cluster already has.
    boolean isWhole = kinds.contains("Pod");
    if (!kinds.contains(kind)) {
      unknown.computeIfAbsent(kind, any -> new TreeSet<>()).add(path);
      return;
    }
    add(
        isWhole ? Severity.BLOCKER : Severity.NOTE,
        workload.title(),
        "needs the %s %s, which %s: pods that move to another node do not start"
            .formatted(kind, path, isWhole ? "does not exist" : "is not in the input"),
        (isWhole
                ? "create the %s, or remove the reference to it"
                : "check that the %s exists, or that the application creates it")
            .formatted(needed));
  }

  /** An application can fill an object of its manifests after the installation. */
  private void missingKeys(ApiObject workload, ApiObject source, Set<String> keys) {
    List<String> missing =
        keys.stream()
            .filter(
                key ->
                    Stream.of("data", "stringData", "binaryData")
                        .noneMatch(field -> source.json().path(field).has(key)))
            .toList();
    if (!missing.isEmpty()) {
      add(
          kinds.contains("Pod") ? Severity.BLOCKER : Severity.NOTE,
          workload.title(),
          "needs the keys %s, which the %s lacks: pods that move to another node do not start"
              .formatted(missing, source.title()),
          "add these keys to the %s, or correct the references to them".formatted(source.title()));
    }
  }

  /**
   * The objects without which a new pod is refused or does not start, as kind and name, with the
   * needed keys.
   */
  private static Map<String, Set<String>> needed(JsonNode pod) {
    Map<String, Set<String>> needed = new LinkedHashMap<>();
    String account = pod.path("serviceAccountName").asText();
    if (!account.isEmpty() && !account.equals("default")) {
      needed.put("ServiceAccount " + account, Set.of());
    }
    String priority = pod.path("priorityClassName").asText();
    if (!priority.isEmpty() && !priority.startsWith("system-")) {
      needed.put("PriorityClass " + priority, Set.of());
    }
    for (JsonNode volume : pod.path("volumes")) {
      source(volume, needed);
      volume.path("projected").path("sources").forEach(each -> source(each, needed));
    }
    for (String containers : List.of("initContainers", "containers")) {
      for (JsonNode container : pod.path(containers)) {
        container.path("envFrom").forEach(each -> reference(each, "Ref", needed));
        container.path("env").forEach(each -> reference(each.path("valueFrom"), "KeyRef", needed));
      }
    }
    needed.remove(PUBLISHED);
    return needed;
  }

  private static void source(JsonNode volume, Map<String, Set<String>> needed) {
    required("ConfigMap", volume.path("configMap"), "name", needed);
    JsonNode secret = volume.path("secret");
    required("Secret", secret, secret.has("secretName") ? "secretName" : "name", needed);
  }

  private static void reference(JsonNode variable, String ending, Map<String, Set<String>> needed) {
    required("ConfigMap", variable.path("configMap" + ending), "name", needed);
    required("Secret", variable.path("secret" + ending), "name", needed);
  }

  private static void required(
      String kind, JsonNode reference, String key, Map<String, Set<String>> needed) {
    String name = reference.path(key).asText();
    if (!name.isEmpty() && !reference.path("optional").asBoolean()) {
      needed
          .computeIfAbsent(kind + " " + name, any -> new TreeSet<>())
          .addAll(reference.findValuesAsText("key"));
    }
  }

  /** An eviction counts as a failure of the Job, unless its podFailurePolicy ignores it. */
  private void job(ApiObject job) {
    boolean ignores =
        job.spec().path("podFailurePolicy").findValuesAsText("type").contains("DisruptionTarget");
    boolean last =
        job.spec().path("backoffLimit").asInt(6) <= job.status().path("failed").asInt()
            && job.spec()
                .path("template")
                .path("spec")
                .path("restartPolicy")
                .asText()
                .equals("Never");
    if (job.status().path("active").asInt() > 0 && last && !ignores) {
      add(
          Severity.WARNING,
          job.title(),
          "runs now, and an eviction counts as its last permitted failure: the Job then fails",
          "upgrade when it does not run, or ignore DisruptionTarget in its podFailurePolicy");
    }
  }

  private void add(Severity severity, String object, String problem, String cure) {
    findings.add(new Finding(severity, object, problem, SEEN, cure));
  }
}
