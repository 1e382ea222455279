package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The permissions that bindings give. They are the questions for the API server. */
final class Grants {
  private final Map<Subject, Set<Permission>> direct =
      new TreeMap<>(Comparator.comparing(Subject::toString));
  private final Map<Subject, Set<Permission>> builtIn = new HashMap<>();
  private final Set<Subject> custom = new HashSet<>();

  Grants(ObjectSet objects) {
    for (ApiObject binding : objects.of("ClusterRoleBinding", "RoleBinding").toList()) {
      List<Permission> given =
          role(objects, binding).stream()
              .flatMap(role -> rules(objects, role))
              .flatMap(rule -> Permission.in(rule, binding.namespace()).stream())
              .toList();
      for (JsonNode each : binding.json().path("subjects")) {
        Subject subject = Subject.of(each, binding);
        direct.computeIfAbsent(subject, any -> new LinkedHashSet<>()).addAll(given);
        if (isBuiltIn(binding)) {
          builtIn.computeIfAbsent(subject, any -> new HashSet<>()).addAll(given);
        } else {
          custom.add(subject);
        }
      }
    }
  }

  private static Stream<JsonNode> rules(ObjectSet objects, ApiObject role) {
    JsonNode selectors = role.json().at("/aggregationRule/clusterRoleSelectors");
    return (selectors.isEmpty()
            ? Stream.of(role)
            : objects
                .of("ClusterRole")
                .filter(
                    other ->
                        selectors
                            .valueStream()
                            .anyMatch(
                                selector ->
                                    Labels.match(other.metadata().path("labels"), selector))))
        .flatMap(each -> each.json().path("rules").valueStream());
  }

  static Optional<ApiObject> role(ObjectSet objects, ApiObject binding) {
    String kind = binding.json().at("/roleRef/kind").asText();
    return objects.find(
        kind,
        kind.equals("Role") ? binding.namespace() : "",
        binding.json().at("/roleRef/name").asText());
  }

  static boolean isBuiltIn(ApiObject binding) {
    return !binding.label("kubernetes.io/bootstrapping").isEmpty();
  }

  /** True for the controllers and other parts of Kubernetes. */
  boolean isSystem(Subject subject) {
    return subject.group()
        ? subject.name().matches("system:(nodes|bootstrappers.*)")
        : builtIn.containsKey(subject)
            || subject.name().matches("system:serviceaccount:kube-system:(coredns|kube-proxy)");
  }

  /** True if Kubernetes or its installer gave the permission to a part of Kubernetes. */
  boolean isEssential(Subject subject, Permission permission) {
    return isSystem(subject)
        && (subject.group() || builtIn.getOrDefault(subject, own(subject)).contains(permission));
  }

  /** True if it has a binding that the API server did not create. */
  boolean isCustom(Subject subject) {
    return custom.contains(subject);
  }

  Set<Subject> subjects() {
    return direct.keySet();
  }

  Set<Permission> own(Subject subject) {
    return direct.getOrDefault(subject, Set.of());
  }

  /** Also those of its groups. */
  Set<Permission> all(Subject subject) {
    Set<Permission> all = new LinkedHashSet<>(own(subject));
    subject.groups().forEach(group -> all.addAll(own(new Subject(group, true))));
    return all;
  }

  boolean allows(Subject subject, Permission asked) {
    return own(subject).contains(asked)
        || all(subject).stream().anyMatch(each -> each.covers(asked));
  }
}
