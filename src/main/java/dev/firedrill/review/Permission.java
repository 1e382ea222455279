package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One verb on one resource, as in an RBAC rule. Verb, group and resource can be {@code *}.
 *
 * @param resource with its subresource, or a path such as {@code /metrics}
 * @param name empty for all objects
 * @param namespace empty for the whole cluster
 */
public record Permission(
    String verb, String group, String resource, String name, String namespace) {
  /** Reads a resource such as {@code pods/log} or {@code deployments.apps/scale}. */
  public static Permission of(String verb, String resource, String namespace) {
    return new Permission(
        verb,
        resource.replaceFirst("/.*", "").replaceFirst("^[^.]*\\.?", ""),
        resource.replaceFirst("\\.[^/]*", ""),
        "",
        namespace);
  }

  static List<Permission> in(JsonNode rule, String namespace) {
    List<Permission> all = new ArrayList<>();
    List<String> names =
        rule.path("resourceNames").isEmpty()
            ? List.of("")
            : ObjectSet.texts(rule.path("resourceNames"));
    for (String verb : ObjectSet.texts(rule.path("verbs"))) {
      for (String group : ObjectSet.texts(rule.path("apiGroups"))) {
        for (String resource : ObjectSet.texts(rule.path("resources"))) {
          names.forEach(name -> all.add(new Permission(verb, group, resource, name, namespace)));
        }
      }
      if (namespace.isEmpty()) {
        ObjectSet.texts(rule.path("nonResourceURLs"))
            .forEach(
                path -> all.add(new Permission(verb, "", path.equals("*") ? "/*" : path, "", "")));
      }
    }
    return all;
  }

  boolean covers(Permission other) {
    return (verb.equals("*") || verb.equals(other.verb))
        && (group.equals("*") || group.equals(other.group))
        && (resource.equals(other.resource)
            || resource.equals(other.resource.startsWith("/") ? "/*" : "*")
            || resource.equals(other.resource.replaceFirst("^[^/]+", "*")))
        && (name.isEmpty() || name.equals(other.name))
        && (namespace.isEmpty() || namespace.equals(other.namespace));
  }

  /** Everything except the verb. */
  String target() {
    return ((group + resource).equals("**")
            ? "all resources (*)"
            : resource.equals("/*")
                ? "all URLs (*)"
                : group.isEmpty() ? resource : resource.replaceFirst("(?=/)|$", "." + group))
        + (name.isEmpty() ? "" : " " + name)
        + (namespace.isEmpty() ? "" : " in " + namespace);
  }

  /** One text for each resource, with its verbs. */
  static List<String> summary(Collection<Permission> permissions) {
    return permissions.stream()
        .collect(
            Collectors.groupingBy(
                Permission::target,
                TreeMap::new,
                Collectors.mapping(Permission::verb, Collectors.joining("|"))))
        .entrySet()
        .stream()
        .map(
            each ->
                (each.getValue().equals("*") ? "use every verb on" : each.getValue())
                    + " "
                    + each.getKey())
        .toList();
  }

  @Override
  public String toString() {
    return verb + " " + target();
  }
}
