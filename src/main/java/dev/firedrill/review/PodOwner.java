package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Stream;

/** A workload: an object with a pod template, or a pod without one. */
public record PodOwner(ApiObject object) {
  JsonNode template() {
    return object
        .json()
        .at(
            object.is("Pod")
                ? ""
                : object.is("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template");
  }

  JsonNode pod() {
    return template().path("spec");
  }

  JsonNode labels() {
    return template().at("/metadata/labels");
  }

  List<JsonNode> containers() {
    return Stream.of("containers", "initContainers")
        .flatMap(list -> pod().path(list).valueStream())
        .toList();
  }

  /** The name for messages. */
  public String title() {
    return object.title();
  }

  /** The namespace of its pods. */
  public String namespace() {
    return object.namespace();
  }

  String account() {
    String name = pod().path("serviceAccountName").asText(pod().path("serviceAccount").asText());
    return name.isEmpty() ? "default" : name;
  }

  Subject subject() {
    return Subject.account(namespace(), account());
  }

  /** True if its pods get a token for the API server. */
  boolean hasToken(ObjectSet objects) {
    String field = "automountServiceAccountToken";
    return pod().findValue("serviceAccountToken") != null
        || pod()
            .path(field)
            .asBoolean(
                objects
                    .find("ServiceAccount", namespace(), account())
                    .map(found -> found.json().path(field).asBoolean(true))
                    .orElse(true));
  }

  /** True if that pod belongs to it. */
  public boolean owns(ApiObject pod) {
    return pod.namespace().equals(namespace())
        && pod.name().startsWith(object.name())
        && Labels.contain(pod.metadata().path("labels"), labels());
  }
}
