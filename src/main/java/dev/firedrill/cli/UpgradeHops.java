package dev.firedrill.cli;

import dev.firedrill.history.History;
import dev.firedrill.history.HistoryFile;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.DurationText;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import dev.firedrill.report.folder.DamagedRunFolder;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.run.phase.RunPlan;
import dev.firedrill.scenario.PlannedStep;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The overview of an upgrade: one line for each version on its way. */
final class UpgradeHops {

  /** Steps whose version can differ from that of the cluster. */
  private static final List<String> OF_NODES =
      List.of("upgrade-worker", "upgrade-kubelet", "await-node", "verify-cluster");

  private static final String ROW = "%-12s  %-18s  %-13s  %s";

  private final RunPlan plan;
  private final Path reports;

  /** The version of etcd at each version of the cluster. */
  private final Map<Version, Version> etcd = new HashMap<>();

  /** Takes the times from the newest run of the same upgrade in that folder. */
  UpgradeHops(RunPlan plan, Path reports) {
    this.plan = plan;
    this.reports = reports;
  }

  /**
   * An upgrade of the control plane to the next version, and of the kubelets if they follow.
   *
   * @param etcd the version of etcd, or the change to it
   * @param drained the nodes that are drained, in their order
   * @param took the time in the newest run of the same upgrade; empty if there is none
   */
  record Hop(String to, String etcd, List<String> drained, String took) {}

  /** The hops; empty for a scenario that does not upgrade. */
  List<Hop> all() {
    List<List<PlannedStep>> parts = parts();
    Optional<History> before = parts.isEmpty() ? Optional.empty() : newest();
    List<Hop> hops = new ArrayList<>();
    Version from = plan.scenario().version();
    for (List<PlannedStep> part : parts) {
      Version to = Version.parse(part.get(0).written().get("to"));
      List<String> drained =
          part.stream()
              .filter(step -> step.definition().name().equals("drain"))
              .map(PlannedStep::node)
              .distinct()
              .toList();
      String took =
          before.flatMap(history -> took(history, part)).map(DurationText::text).orElse("");
      hops.add(new Hop(to.toString(), etcd(from, to), drained, took));
      from = to;
    }
    return hops;
  }

  /** The hops as a table. */
  List<String> lines() {
    List<Hop> hops = all();
    List<String> lines = new ArrayList<>();
    if (!hops.isEmpty()) {
      lines.add(ROW.formatted("UPGRADE TO", "ETCD", "DRAINED NODES", "TIME IN THE LAST RUN"));
    }
    for (Hop hop : hops) {
      lines.add(
          ROW.formatted(
              hop.to(),
              hop.etcd(),
              drained(hop.drained()),
              hop.took().isEmpty() ? "not run yet" : hop.took()));
    }
    return lines;
  }

  private String drained(List<String> nodes) {
    if (nodes.isEmpty()) {
      return "none";
    }
    int all = plan.scenario().topology().machines().size();
    return nodes.size() == all ? "all " + all + " nodes" : String.join(", ", nodes);
  }

  /** The steps of each hop. Steps without a version belong to the hop before them. */
  private List<List<PlannedStep>> parts() {
    List<List<PlannedStep>> parts = new ArrayList<>();
    Deque<String> targets = targets();
    for (PlannedStep step : plan.scenario().steps()) {
      if (!OF_NODES.contains(step.definition().name())
          && !targets.isEmpty()
          && targets.peek().equals(step.written().get("to"))) {
        parts.add(new ArrayList<>());
        targets.remove();
      }
      if (!parts.isEmpty()) {
        parts.get(parts.size() - 1).add(step);
      }
    }
    return parts;
  }

  /** The versions to which the control plane goes, one after the other. */
  private Deque<String> targets() {
    Deque<String> targets = new ArrayDeque<>();
    for (PlannedStep step : plan.scenario().steps()) {
      String to = step.written().get("to");
      if (step.definition().name().endsWith("-control-plane")
          && to != null
          && !to.equals(targets.peekLast())) {
        targets.add(to);
      }
    }
    return targets;
  }

  /** kubeadm keeps an etcd that is newer than its own; a way back restores the former one. */
  private String etcd(Version from, Version to) {
    if (plan.scenario().topology().datastore() != Datastore.ETCD) {
      return "none";
    }
    Version before = etcd.computeIfAbsent(from, UpgradeHops::ownEtcd);
    Version own = ownEtcd(to);
    boolean replaced = to.isOlderThan(from) || before.isOlderThan(own);
    Version after = etcd.computeIfAbsent(to, any -> replaced ? own : before);
    String text = before.number();
    return after.equals(before) ? text : text + " to " + after.number();
  }

  private static Version ownEtcd(Version version) {
    return Releases.known().images(version).etcdVersion();
  }

  private Optional<History> newest() {
    Path runs = reports.resolve(plan.scenario().name());
    return RunFolder.all(reports).stream()
        .filter(folder -> folder.startsWith(runs))
        .sorted(Comparator.reverseOrder())
        .filter(this::isSameUpgrade)
        .map(folder -> HistoryFile.read(folder.resolve("history.jsonl")))
        .findFirst();
  }

  private boolean isSameUpgrade(Path folder) {
    try {
      RunDescription run = RunFolder.open(folder).description();
      return run.backend().equals(plan.backend())
          && run.version().equals(plan.scenario().version())
          && run.expectations().version().equals(plan.scenario().expectations().version())
          && Files.exists(folder.resolve("verdict.json"));
    } catch (DamagedRunFolder | UncheckedIOException e) {
      return false;
    }
  }

  private static Optional<Duration> took(History history, List<PlannedStep> part) {
    String first = part.get(0).id();
    String last = part.get(part.size() - 1).id();
    return history
        .of(StepStarted.class)
        .filter(started -> started.id().equals(first))
        .findFirst()
        .flatMap(
            started ->
                history
                    .of(StepFinished.class)
                    .filter(ended -> ended.id().equals(last))
                    .findFirst()
                    .map(ended -> Duration.between(started.at(), ended.at())));
  }
}
