package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.model.AgentPlacement;
import dev.firedrill.model.Component;
import dev.firedrill.model.Expectations;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.check.SkewPolicy.Breach;
import dev.firedrill.verdict.timeline.ComponentInstance;
import dev.firedrill.verdict.timeline.HarnessOutages;
import dev.firedrill.verdict.timeline.InitialNodes;
import dev.firedrill.verdict.timeline.KnownVersions;
import dev.firedrill.verdict.timeline.KnownVersions.Known;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that all versions met the {@link SkewPolicy} during the run, and that no component of the
 * control plane skipped a minor version ("Supported component upgrade order" in the version skew
 * policy). A kubelet may skip minor versions, because it may be up to three older than the API
 * server.
 */
final class VersionSkew implements Checker {

  private static final Set<Component> ONE_MINOR_AT_A_TIME =
      Set.of(
          Component.KUBE_APISERVER,
          Component.KUBE_CONTROLLER_MANAGER,
          Component.KUBE_SCHEDULER,
          Component.KUBE_PROXY);

  @Override
  public String name() {
    return "version skew";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    InitialNodes nodes = InitialNodes.of(history);
    if (nodes.all().isEmpty()) {
      assessment.missing("the history does not contain the nodes of the cluster");
    }
    KnownVersions versions = new KnownVersions();
    AgentPlacement agents = InitialNodes.agents(history);
    Breaches breaches = new Breaches(assessment);
    List<ComponentSeen> observed =
        history.of(ComponentSeen.class).sorted(Comparator.comparing(ComponentSeen::at)).toList();
    for (ComponentSeen seen : observed) {
      take(seen, versions, assessment);
      breaches.after(seen, SkewPolicy.breaches(versions, agents));
    }
    breaches.end();
    for (ComponentInstance part : nodes.expectedComponents(history)) {
      if (versions.of(part).isEmpty()) {
        assessment.missing("no version of " + part + " was observed");
      }
    }
    HarnessOutages.of(history).noteIn(assessment);
    return assessment.conclude(
        "the versions met the skew policy in all %d observations".formatted(observed.size()));
  }

  private static void take(ComponentSeen seen, KnownVersions versions, FindingBuilder assessment) {
    ComponentInstance part = ComponentInstance.of(seen);
    try {
      versions.observe(seen).ifPresent(before -> skip(before, versions, assessment));
    } catch (IllegalArgumentException notAVersion) {
      if (SkewPolicy.governs(seen.component())) {
        assessment.inconclusive(
            seen.at(), part, "reported no valid version: " + notAVersion.getMessage());
      }
    }
  }

  private static void skip(Known before, KnownVersions versions, FindingBuilder assessment) {
    Known now = versions.of(before.part()).orElse(before);
    if (ONE_MINOR_AT_A_TIME.contains(now.part().component())
        && Math.abs(now.version().minorsAhead(before.version())) > 1) {
      assessment.violation(
          now.at(),
          now.part(),
          "skipped a minor version: changed from %s to %s"
              .formatted(before.version(), now.version()));
    }
  }

  /**
   * Reports each violation once, with the time of its start. The API shows the new version of a
   * kubelet or static pod a few seconds after its restart. So a violation that starts with another
   * version of an API server must last longer.
   */
  private static final class Breaches {

    private static final Duration DELAY = Duration.ofSeconds(10);

    private final FindingBuilder assessment;
    private final Set<String> reported = new HashSet<>();
    private final Map<String, Instant> since = new LinkedHashMap<>();
    private final Map<String, Instant> due = new LinkedHashMap<>();
    private List<Breach> last = List.of();

    Breaches(FindingBuilder assessment) {
      this.assessment = assessment;
    }

    void after(ComponentSeen seen, List<Breach> breaches) {
      Instant at = seen.at();
      Duration delay = seen.component().equals(Component.KUBE_APISERVER) ? DELAY : Duration.ZERO;
      for (Breach breach : breaches) {
        since.putIfAbsent(text(breach), at);
        due.putIfAbsent(text(breach), at.plus(delay));
        Instant start = since.get(text(breach));
        if (breach.certain() && !at.isBefore(due.get(text(breach))) && reported.add(text(breach))) {
          assessment.violation(start, breach.part(), breach.why());
        }
      }
      List<String> present = breaches.stream().map(Breaches::text).toList();
      reported.retainAll(present);
      since.keySet().retainAll(present);
      due.keySet().retainAll(present);
      last = breaches;
    }

    /**
     * Reports violations that stay uncertain because one of the two components stopped answering.
     */
    void end() {
      for (Breach breach : last) {
        Instant start = since.getOrDefault(text(breach), Instant.MIN);
        if (reported.contains(text(breach))) {
          continue;
        }
        if (breach.certain()) {
          assessment.violation(start, breach.part(), breach.why());
        } else {
          assessment.inconclusive(
              start, breach.part(), breach.why() + "; one of the two has not answered since then");
        }
      }
    }

    private static String text(Breach breach) {
      return breach.part() + ": " + breach.why();
    }
  }
}
