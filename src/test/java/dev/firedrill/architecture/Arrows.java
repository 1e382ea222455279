package dev.firedrill.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which package may know which: the arrows of docs/architecture.md. What is not listed is
 * forbidden, so that a new package has to be given its place here.
 */
final class Arrows {

  /** From each package, those that it may use. */
  static final Map<String, Set<String>> ALLOWED = allowed();

  private Arrows() {}

  private static Map<String, Set<String>> allowed() {
    Map<String, Set<String>> allowed = new LinkedHashMap<>();
    allowed.put("model", Set.of());
    allowed.put("release", Set.of("model"));
    allowed.put("ports", Set.of("model"));
    allowed.put("history", Set.of("model"));
    allowed.put("wait", Set.of("model", "ports"));
    allowed.put("commandline", Set.of("model", "ports"));
    allowed.put("backup", Set.of("model", "ports"));
    allowed.put("backend", Set.of("model", "release", "ports", "wait"));
    Set<String> machines = Set.of("model", "release", "ports", "wait", "commandline");
    allowed.put("distribution", machines);
    Set<String> clusters = with(machines, "distribution", "backup", "history");
    allowed.put("review", Set.of("model", "ports"));
    allowed.put("operations", with(clusters, "review"));
    allowed.put("fault", clusters);
    allowed.put("workload", clusters);
    allowed.put("observe", clusters);
    allowed.put("scenario", Set.of("model", "release", "history", "operations", "fault"));
    allowed.put("verdict", Set.of("model", "history"));
    allowed.put("report", Set.of("model", "history", "verdict"));
    Set<String> parts =
        with(
            clusters,
            "operations",
            "fault",
            "workload",
            "observe",
            "scenario",
            "verdict",
            "report");
    allowed.put("run", with(parts, "backend"));
    allowed.put("rehearse", with(parts, "backend", "review"));
    allowed.put("explore", with(parts, "run"));
    allowed.put("compare", with(parts, "run", "eks"));
    allowed.put("gameday", with(parts, "run"));
    allowed.put("testing", with(parts, "run"));
    allowed.put("bench", with(parts, "run", "backend"));
    allowed.put("eks", with(parts, "run"));
    allowed.put("cli", Set.copyOf(allowed.keySet()));
    return allowed;
  }

  private static Set<String> with(Set<String> some, String... more) {
    return Stream.concat(some.stream(), Stream.of(more)).collect(Collectors.toSet());
  }

  /** Every dependency between the packages below the root follows an arrow. */
  static ArchRule followedBelow(String root) {
    return ArchRuleDefinition.classes()
        .that()
        .resideInAPackage(root + ".(*)..")
        .should(followTheArrows(root))
        .as("dependencies below " + root + " follow the arrows");
  }

  private static ArchCondition<JavaClass> followTheArrows(String root) {
    return new ArchCondition<>("follow the arrows") {
      @Override
      public void check(JavaClass from, ConditionEvents events) {
        for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
          String origin = top(root, from);
          String target = top(root, dependency.getTargetClass());
          boolean fine =
              target.isEmpty()
                  || target.equals(origin)
                  || ALLOWED.getOrDefault(origin, Set.of()).contains(target);
          if (!fine) {
            events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
          }
        }
      }
    };
  }

  /** The package's first part below the root, or empty for a class from elsewhere. */
  private static String top(String root, JavaClass type) {
    String name = type.getPackageName();
    return name.startsWith(root + ".") ? name.substring(root.length() + 1).split("\\.")[0] : "";
  }
}
