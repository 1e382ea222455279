package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.model.Version;
import dev.firedrill.operations.upgrade.RemovedApiObjects;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.Derived;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.release.Api;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the problems that the objects show by themselves. */
final class StaticChecks {

  /** The title of the finding about them. */
  static final String EMPTY_DIRS = "Pods with emptyDir volumes";

  /** So many minor versions older may a kubelet be ("Version Skew Policy"). */
  private static final int OLDEST_KUBELET = 3;

  private static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String SEEN = "objects of the cluster";

  private final ClusterObjects cluster;
  private final Version to;
  private final List<Api> removed;
  private final Findings findings;

  /**
   * Checks nothing yet.
   *
   * @param to the target version
   * @param removed the APIs that the versions on the way remove
   */
  StaticChecks(ClusterObjects cluster, Version to, List<Api> removed, Findings findings) {
    this.cluster = cluster;
    this.to = to;
    this.removed = removed;
    this.findings = findings;
  }

  void check() {
    cluster.of("Pod").filter(Derived::isOriginal).forEach(this::pod);
    cluster.of("Node").forEach(this::node);
    cluster.objects().stream()
        .filter(object -> object.kind().endsWith("WebhookConfiguration"))
        .forEach(this::webhooks);
    emptyDirs();
    cluster.of("CustomResourceDefinition").forEach(this::definition);
    cluster.unread().forEach(this::unread);
    cluster.objects().forEach(object -> removed.forEach(api -> writer(object, api)));
  }

  /** The preflight checks of an upgrade refuse a cluster with such a node. */
  private void node(ApiObject node) {
    for (JsonNode condition : node.status().path("conditions")) {
      if (condition.path("type").asText().equals("Ready")
          && !condition.path("status").asText().equals("True")) {
        add(
            Severity.BLOCKER,
            node.title(),
            "is not Ready, so the upgrade stops at its preflight checks",
            "repair this node, or remove it; --without-node shows the result");
      }
    }
    if (node.spec().path("unschedulable").asBoolean()) {
      add(
          Severity.WARNING,
          node.title(),
          "is cordoned; the preflight checks of the runbook refuse the cluster until this changes",
          "uncordon this node, or remove it; --without-node shows the result");
    }
    kubelet(node);
  }

  private void webhooks(ApiObject configuration) {
    if (cluster.of("Service").findAny().isEmpty()) {
      return;
    }
    for (JsonNode webhook : configuration.json().path("webhooks")) {
      JsonNode service = webhook.path("clientConfig").path("service");
      String path = service.path("namespace").asText() + "/" + service.path("name").asText();
      if (service.isObject()
          && !webhook.path("failurePolicy").asText().equals("Ignore")
          && cluster.of("Service").noneMatch(each -> each.path().equals(path))) {
        add(
            Severity.BLOCKER,
            configuration.title(),
            "calls the Service %s, which does not exist: the API server refuses the objects for which it"
                    .formatted(path)
                + " needs an answer",
            "delete this configuration, or install the program that answers");
      }
    }
  }

  private void kubelet(ApiObject node) {
    String version = node.status().path("nodeInfo").path("kubeletVersion").asText();
    if (!version.isEmpty() && to.minorsAhead(Version.parse(version)) > OLDEST_KUBELET) {
      add(
          Severity.BLOCKER,
          node.title(),
          "its kubelet has version %s, and %s supports only kubelets that are at most %d minor versions older"
              .formatted(version, to, OLDEST_KUBELET),
          "upgrade this kubelet first");
    }
  }

  private void pod(ApiObject pod) {
    if (pod.controller().isEmpty() && !pod.hasAnnotation(MIRROR)) {
      add(
          Severity.BLOCKER,
          pod.title(),
          "has no controller: a drain deletes it, and nothing creates it again",
          "let a Deployment or a Job create it, or delete it before the upgrade");
    }
    pod.controller()
        .filter(owner -> ApiObject.isCustom(ApiObject.groupOf(owner.path("apiVersion").asText())))
        .ifPresent(
            owner ->
                add(
                    Severity.NOTE,
                    "%s %s/%s"
                        .formatted(
                            owner.path("kind").asText(),
                            pod.namespace(),
                            owner.path("name").asText()),
                    "its pods come from an operator, which does not run in the copy: the rehearsal"
                        + " creates an evicted pod again at once, as it was",
                    "check that the operator does the same, also while its own node is drained"));
  }

  /** Most clusters have many of these pods, so they are one finding. */
  private void emptyDirs() {
    // Manifests have only the templates of their pods.
    List<String> kinds =
        cluster.of("Pod").findAny().isPresent()
            ? List.of("Pod")
            : List.of("Deployment", "StatefulSet");
    List<String> pods =
        kinds.stream()
            .flatMap(cluster::of)
            .filter(Derived::isOriginal)
            .filter(pod -> !pod.hasAnnotation(MIRROR))
            .filter(
                pod ->
                    pod.controller()
                        .filter(owner -> owner.path("kind").asText().equals("DaemonSet"))
                        .isEmpty())
            .filter(pod -> !pod.spec().findValues("emptyDir").isEmpty())
            .map(
                pod -> (pod.namespace().isEmpty() ? "default" : pod.namespace()) + "/" + pod.name())
            .sorted()
            .toList();
    if (!pods.isEmpty()) {
      add(
          Severity.NOTE,
          EMPTY_DIRS,
          "a drain deletes the data in these volumes: " + String.join(", ", pods),
          "check that the pods can lose this data, then upgrade with --delete-emptydir-data");
    }
  }

  private void definition(ApiObject definition) {
    Set<String> versions = new HashSet<>();
    definition
        .spec()
        .path("versions")
        .forEach(version -> versions.add(version.path("name").asText()));
    for (JsonNode stored : definition.status().path("storedVersions")) {
      if (!versions.contains(stored.asText())) {
        add(
            Severity.BLOCKER,
            definition.title(),
            "objects can be stored as %s, which it no longer defines: the API cannot read them,"
                    .formatted(stored.asText())
                + " and refuses every change of the definition",
            "add the version again, write all its objects, then remove it from"
                + " status.storedVersions");
      }
    }
  }

  private void unread(Unread unread) {
    switch (unread.cause()) {
      case OBJECTS_UNREADABLE ->
          add(
              Severity.BLOCKER,
              unread.what(),
              "the API server cannot read these objects: " + unread.reason(),
              Cures.of(unread.reason(), "repair this before the upgrade"));
      case API_UNAVAILABLE ->
          add(
              Severity.WARNING,
              "API " + unread.what(),
              "does not answer: " + unread.reason(),
              "repair the program that serves it, or delete its APIService");
      // What the account must not read limits the answer.
      case FORBIDDEN -> {}
    }
  }

  /** The object stays, but the client that wrote it fails at its next write. */
  private void writer(ApiObject object, Api api) {
    for (JsonNode fields : object.metadata().path("managedFields")) {
      String manager = fields.path("manager").asText();
      if (api.version().equals(fields.path("apiVersion").asText())
          && object.is(api.kind())
          && !RemovedApiObjects.isOfKubernetes(manager)) {
        add(
            Severity.BLOCKER,
            object.title(),
            "%s wrote it as %s, which the new version does not have: its next write fails"
                .formatted(manager, api.version()),
            api.instead() == null ? "stop writing it" : "write it as " + api.instead());
        return;
      }
    }
  }

  private void add(Severity severity, String object, String problem, String cure) {
    findings.add(new Finding(severity, object, problem, SEEN, cure));
  }
}
