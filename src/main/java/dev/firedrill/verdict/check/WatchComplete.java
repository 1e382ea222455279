package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.BudgetSeen;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.history.Observation.EtcdSeen;
import dev.firedrill.history.Observation.NodeSeen;
import dev.firedrill.history.Observation.WatchLost;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.NodeName;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.timeline.ComponentInstance;
import dev.firedrill.verdict.timeline.HarnessOutages;
import dev.firedrill.verdict.timeline.InitialNodes;
import dev.firedrill.verdict.timeline.Interval;
import dev.firedrill.verdict.timeline.JudgedSpans;
import dev.firedrill.verdict.timeline.ObservationSilence;
import dev.firedrill.verdict.timeline.ScenarioFaultWindow;
import dev.firedrill.verdict.timeline.ScheduledFaultWindows;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that every node, component, PodDisruptionBudget and etcd were observed at least every 15
 * s. Other checkers depend on these observations.
 *
 * <p>Nodes and PodDisruptionBudgets are observed through the API server. If the scenario permits a
 * longer interruption of the API, the limit is this interruption plus 5 s. Shorter losses of a
 * watch are only noted.
 */
final class WatchComplete implements Checker {

  private static final Duration NEXT_OBSERVATION = Duration.ofSeconds(5);

  @Override
  public String name() {
    return "watch";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    Optional<Interval> judged = JudgedSpans.afterCreation(history);
    if (judged.isEmpty()) {
      assessment.missing("no step started after the creation of the cluster");
      return assessment.conclude("");
    }
    Interval span = judged.get();
    Duration limit = limit(expectations);
    ScenarioFaultWindow fault = ScenarioFaultWindow.of(history);
    HarnessOutages unobserved = HarnessOutages.of(history).and(fault.broken());
    ScheduledFaultWindows disturbed = ScheduledFaultWindows.of(history);
    Map<String, List<Instant>> observed = observed(history);
    observed.forEach(
        (object, seen) ->
            ObservationSilence.in(span, seen, unobserved, limit)
                .forEach(silence -> silence(object, silence, unobserved, disturbed, assessment)));
    history
        .of(WatchLost.class)
        .filter(lost -> span.contains(lost.at()))
        .forEach(lost -> assessment.note(lost.at(), lost.what(), "watch lost: " + lost.why()));
    fault.noteIn(assessment);
    HarnessOutages.of(history).noteIn(assessment);
    return assessment.conclude(
        "%d objects were observed for %s, without an interruption longer than the limit of %s"
            .formatted(
                observed.size(),
                Interval.seconds(unobserved.observed(span)),
                Interval.seconds(limit)));
  }

  private static void silence(
      String object,
      Interval silence,
      HarnessOutages unobserved,
      ScheduledFaultWindows disturbed,
      FindingBuilder assessment) {
    String seen = "not observed for " + Interval.seconds(unobserved.observed(silence));
    if (disturbed.touches(silence)) {
      disturbed.excuse(assessment, silence.from(), object, seen);
    } else {
      assessment.inconclusive(silence.from(), object, seen);
    }
  }

  private static Duration limit(Expectations expectations) {
    Duration away = expectations.apiLongestGap().plus(NEXT_OBSERVATION);
    return away.compareTo(ObservationSilence.LIMIT) > 0 ? away : ObservationSilence.LIMIT;
  }

  /**
   * Returns the observation times of each required object, including objects that were never
   * observed.
   */
  private static Map<String, List<Instant>> observed(History history) {
    InitialNodes nodes = InitialNodes.of(history);
    Map<String, List<Instant>> observed = new LinkedHashMap<>();
    observed.put("etcd members", new ArrayList<>());
    nodes.all().forEach(node -> observed.put(title(node), new ArrayList<>()));
    nodes
        .expectedComponents(history)
        .forEach(part -> observed.put(part.toString(), new ArrayList<>()));
    history
        .of(BudgetSeen.class)
        .forEach(seen -> observed.putIfAbsent(title(seen), new ArrayList<>()));
    for (Observation observation : history.observations()) {
      List<Instant> seen = observed.get(object(observation));
      if (seen != null) {
        seen.add(observation.at());
      }
    }
    return observed;
  }

  private static String object(Observation observation) {
    if (observation instanceof NodeSeen seen) {
      return title(seen.node());
    }
    if (observation instanceof ComponentSeen seen) {
      return ComponentInstance.of(seen).toString();
    }
    if (observation instanceof BudgetSeen seen) {
      return title(seen);
    }
    return observation instanceof EtcdSeen ? "etcd members" : "";
  }

  private static String title(NodeName node) {
    return "node " + node;
  }

  private static String title(BudgetSeen seen) {
    return "budget " + seen.budget();
  }
}
