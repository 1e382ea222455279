package dev.firedrill.verdict.check;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.ComponentSeen;
import dev.firedrill.history.Observation.NodeSeen;
import dev.firedrill.history.Observation.RunEnded;
import dev.firedrill.model.Component;
import dev.firedrill.model.Expectations;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.verdict.Checker;
import dev.firedrill.verdict.Finding;
import dev.firedrill.verdict.FindingBuilder;
import dev.firedrill.verdict.timeline.ComponentInstance;
import dev.firedrill.verdict.timeline.InitialNodes;
import dev.firedrill.verdict.timeline.Interval;
import dev.firedrill.verdict.timeline.JudgedSpans;
import dev.firedrill.verdict.timeline.KnownVersions;
import dev.firedrill.verdict.timeline.KnownVersions.Known;
import dev.firedrill.verdict.timeline.ObservationSilence;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that at the end every node exists and is Ready and schedulable, every component has the
 * expected version, and the cluster was verified after the change.
 */
final class EndState implements Checker {

  private static final Set<Component> AGENTS = Set.of(Component.KUBELET, Component.KUBECTL);

  private static final List<Component> WHERE_SEEN =
      List.of(
          Component.KUBE_APISERVER,
          Component.KUBE_CONTROLLER_MANAGER,
          Component.KUBE_SCHEDULER,
          Component.KUBELET,
          Component.KUBE_PROXY,
          Component.KUBECTL);

  @Override
  public String name() {
    return "end state";
  }

  @Override
  public Finding check(History history, Expectations expectations) {
    FindingBuilder assessment = new FindingBuilder(this);
    if (history.last(RunEnded.class).isEmpty()) {
      assessment.missing("the recording stopped before the end of the run");
      return assessment.conclude("");
    }
    InitialNodes nodes = InitialNodes.of(history);
    if (nodes.all().isEmpty()) {
      assessment.missing("the history does not contain the nodes of the cluster");
    }
    Instant changed = JudgedSpans.lastChangeEnded(history).orElse(Instant.MIN);
    nodes.all().forEach(node -> node(node, changed, history, assessment));
    components(nodes, changed, history, expectations, assessment);
    new Verification(history, assessment).check();
    return assessment.conclude(
        "all %d nodes are Ready, schedulable and at version %s, and verify-cluster passed"
            .formatted(nodes.all().size(), expectations.version()));
  }

  private static void node(
      NodeName node, Instant changed, History history, FindingBuilder assessment) {
    String object = "node " + node;
    Optional<NodeSeen> look =
        history
            .of(NodeSeen.class)
            .filter(seen -> seen.node().equals(node))
            .max(Comparator.comparing(NodeSeen::at));
    if (look.isEmpty()) {
      assessment.missing(object + " was never observed");
      return;
    }
    NodeSeen last = look.get();
    if (last.at().isBefore(changed)) {
      assessment.inconclusive(last.at(), object, "was not observed after the last step on a node");
    } else if (!last.present()) {
      assessment.violation(last.at(), object, "has no Node object at the end");
    } else {
      if (!last.ready()) {
        assessment.violation(last.at(), object, "is not Ready at the end");
      }
      if (!last.schedulable()) {
        assessment.violation(last.at(), object, "is still cordoned at the end");
      }
    }
  }

  private static void components(
      InitialNodes nodes,
      Instant changed,
      History history,
      Expectations expectations,
      FindingBuilder assessment) {
    KnownVersions versions = new KnownVersions();
    Set<ComponentInstance> unreadable = new LinkedHashSet<>();
    Instant lastLook = Instant.MIN;
    for (ComponentSeen seen : byTime(history)) {
      lastLook = seen.at();
      try {
        versions.observe(seen);
        unreadable.remove(ComponentInstance.of(seen));
      } catch (IllegalArgumentException notAVersion) {
        unreadable.add(ComponentInstance.of(seen));
      }
    }
    Set<ComponentInstance> expected = new LinkedHashSet<>(nodes.expectedComponents(history));
    WHERE_SEEN.forEach(part -> versions.of(part).forEach(known -> expected.add(known.part())));
    for (ComponentInstance part : expected) {
      Optional<Known> known = versions.of(part);
      if (known.isEmpty() || unreadable.contains(part)) {
        assessment.missing("the version of " + part + " at the end is unknown");
      } else {
        judge(known.get(), changed, lastLook, version(part, nodes, expectations), assessment);
      }
    }
  }

  private static Version version(
      ComponentInstance part, InitialNodes nodes, Expectations expectations) {
    if (!AGENTS.contains(part.component())) {
      return expectations.version();
    }
    return nodes.workers().contains(part.node()) ? expectations.workers() : expectations.kubelets();
  }

  private static void judge(
      Known known, Instant changed, Instant lastLook, Version version, FindingBuilder assessment) {
    boolean kubectl = known.part().component().equals(Component.KUBECTL);
    Duration silent = Duration.between(known.at(), lastLook);
    if (!known.version().equals(version)) {
      assessment.violation(
          lastLook, known.part(), "is at %s, not %s".formatted(known.version(), version));
    } else if (!known.answering() && silent.compareTo(ObservationSilence.LIMIT) > 0) {
      assessment.violation(
          known.at(), known.part(), "has not answered for " + Interval.seconds(silent));
    } else if (!kubectl && (!known.answering() || known.at().isBefore(changed))) {
      assessment.inconclusive(known.at(), known.part(), "reported no version after this time");
    }
  }

  private static List<ComponentSeen> byTime(History history) {
    return history.of(ComponentSeen.class).sorted(Comparator.comparing(ComponentSeen::at)).toList();
  }
}
