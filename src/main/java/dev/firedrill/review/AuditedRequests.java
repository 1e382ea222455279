package dev.firedrill.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The permitted requests in an audit log, by user. */
public record AuditedRequests(Map<String, Set<Permission>> byUser) {
  /** No audit log. */
  public static final AuditedRequests NONE = new AuditedRequests(Map.of());

  /**
   * Reads a log with one JSON event on each line.
   *
   * @throws IOException if the file is not readable, or has no such event
   */
  public static AuditedRequests read(Path file) throws IOException {
    Map<String, Set<Permission>> found = new HashMap<>();
    try (MappingIterator<JsonNode> events =
        new ObjectMapper().readerFor(JsonNode.class).readValues(file.toFile())) {
      while (events.hasNextValue()) {
        JsonNode event = events.nextValue();
        if (event.has("verb") && event.at("/responseStatus/code").asInt() != 403) {
          String user =
              event.at("/impersonatedUser/username").asText(event.at("/user/username").asText());
          found.computeIfAbsent(user, any -> new LinkedHashSet<>()).add(request(event));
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
    return byUser.getOrDefault(subject.name(), Set.of());
  }
}
