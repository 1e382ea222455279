package dev.firedrill.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The permitted requests in an audit log. */
public record AuditedRequests(Map<Client, Set<Permission>> byClient) {
  /**
   * The sender of a request.
   *
   * @param pod the pod of a service account token; empty if the log does not name one
   */
  public record Client(String user, String pod) {}

  /** No audit log. */
  public static final AuditedRequests NONE = new AuditedRequests(Map.of());

  /**
   * Reads a log with one JSON event on each line.
   *
   * @throws IOException if the file is not readable, or has no such event
   */
  public static AuditedRequests read(Path file) throws IOException {
    Map<Client, Set<Permission>> found = new LinkedHashMap<>();
    try (MappingIterator<JsonNode> events =
        new ObjectMapper().readerFor(JsonNode.class).readValues(file.toFile())) {
      while (events.hasNextValue()) {
        JsonNode event = events.nextValue();
        if (event.has("verb") && event.at("/responseStatus/code").asInt() != 403) {
          String user =
              event.at("/impersonatedUser/username").asText(event.at("/user/username").asText());
          String pod =
              event.has("impersonatedUser")
                  ? ""
                  : event.at("/user/extra/authentication.kubernetes.io~1pod-name/0").asText();
          found
              .computeIfAbsent(new Client(user, pod), any -> new LinkedHashSet<>())
              .add(request(event));
        }
      }
    } catch (JsonProcessingException e) {
      throw new IOException(file + ": expected audit events in JSON; " + e.getOriginalMessage(), e);
    }
    if (found.isEmpty()) {
      throw new IOException(file + ": expected audit events of an API server, found none");
    }
    return new AuditedRequests(found);
  }

  /** The API server authorizes the creation of an object before it knows the name. */
  private static Permission request(JsonNode event) {
    JsonNode object = event.path("objectRef");
    String verb = event.path("verb").asText();
    String below = object.has("subresource") ? "/" + object.path("subresource").asText() : "";
    return new Permission(
        verb,
        object.path("apiGroup").asText(),
        object.path("resource").asText(event.path("requestURI").asText().replaceFirst("\\?.*", ""))
            + below,
        verb.equals("create") && below.isEmpty() ? "" : object.path("name").asText(),
        object.path("namespace").asText());
  }

  Set<Permission> of(Subject subject) {
    return of(subject, pod -> true);
  }

  /** The requests of its account, without those of the pods of other workloads. */
  Set<Permission> of(PodOwner workload, List<PodOwner> all) {
    return of(
        workload.subject(),
        pod ->
            all.stream()
                .filter(each -> each.subject().equals(workload.subject()))
                .map(each -> each.object().name())
                .filter(name -> (pod + "-").startsWith(name + "-"))
                .max(Comparator.comparing(String::length))
                .map(workload.object().name()::equals)
                .orElse(true));
  }

  private Set<Permission> of(Subject subject, Predicate<String> pod) {
    return byClient.entrySet().stream()
        .filter(
            each -> each.getKey().user().equals(subject.name()) && pod.test(each.getKey().pod()))
        .flatMap(each -> each.getValue().stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
