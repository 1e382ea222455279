package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.model.Component;
import dev.firedrill.model.Expectations;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.timeline.ComponentInstance;
import dev.firedrill.verdict.timeline.HarnessOutages;
import dev.firedrill.verdict.timeline.InitialNodes;
import dev.firedrill.verdict.timeline.Interval;
import dev.firedrill.verdict.timeline.JudgedSpans;
import dev.firedrill.verdict.timeline.ScenarioFaultWindow;
import dev.firedrill.verdict.timeline.ScheduledFaultWindows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks that no node was without kube-proxy for longer than its replacement takes. While it is
 * absent, its rules still send new connections to pods that no longer exist.
 *
 * <p>An unreachable node does not count. The absence lasts from the first to the last observation
 * without kube-proxy.
 */
final class ServiceProxiesRan implements Checker {

  /**
   * The replacement takes 2 to 3 s. If the scheduler restarts at the same time, it first waits up
   * to 15 s for the lease of its predecessor, and tries every 2 s.
   */
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @Override
  public String name() {
    return "service proxies";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    if (InitialNodes.isWithoutKubeProxy(history)) {
      return assessment.conclude("the cluster has no kube-proxy");
    }
    ScenarioFaultWindow fault = ScenarioFaultWindow.of(history);
    HarnessOutages unobserved = HarnessOutages.of(history).and(fault.broken());
    ScheduledFaultWindows disturbed = ScheduledFaultWindows.of(history);
    Map<ComponentInstance, List<ComponentSeen>> observed = observed(history);
    observed.forEach(
        (proxy, seen) -> {
          for (Interval away : absences(seen)) {
            Duration length = unobserved.observed(away);
            String text = "did not run for " + Interval.seconds(length);
            if (length.compareTo(LIMIT) > 0 && disturbed.touches(away)) {
              disturbed.excuse(assessment, away.from(), proxy, text);
            } else if (length.compareTo(LIMIT) > 0) {
              assessment.violation(away.from(), proxy, text);
            }
          }
        });
    fault.noteIn(assessment);
    HarnessOutages.of(history).noteIn(assessment);
    return assessment.conclude(
        "no kube-proxy was absent for more than %s (%d observed)"
            .formatted(Interval.seconds(LIMIT), observed.size()));
  }

  private static Map<ComponentInstance, List<ComponentSeen>> observed(History history) {
    Optional<Interval> change = JudgedSpans.sinceChange(history);
    return history
        .of(ComponentSeen.class)
        .filter(seen -> seen.component().equals(Component.KUBE_PROXY))
        .filter(seen -> change.filter(span -> span.contains(seen.at())).isPresent())
        .collect(
            Collectors.groupingBy(ComponentInstance::of, LinkedHashMap::new, Collectors.toList()));
  }

  /** Returns the intervals in which consecutive observations found no kube-proxy. */
  private static List<Interval> absences(List<ComponentSeen> observed) {
    List<Interval> absences = new ArrayList<>();
    Optional<Instant> since = Optional.empty();
    for (ComponentSeen observation : observed) {
      if (observation.version().isEmpty()) {
        Instant from = since.orElse(observation.at());
        since = Optional.of(from);
        absences.removeIf(absence -> absence.from().equals(from));
        absences.add(new Interval(from, observation.at()));
      } else {
        since = Optional.empty();
      }
    }
    return absences;
  }
}
