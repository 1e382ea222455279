package dev.firedrill.cli;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import dev.firedrill.scenario.PlannedStep;
import dev.firedrill.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Advice about a valid scenario that probably differs from what its author wants. */
record ScenarioAdvice(Scenario scenario) {

  /** One line for each piece of advice. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    Stream.concat(
            Stream.of(scenario.version(), scenario.expectations().version()),
            scenario.steps().stream()
                .map(step -> step.written().get("to"))
                .filter(Objects::nonNull)
                .map(Version::parse))
        .distinct()
        .filter(version -> Releases.isKubeadm(version))
        .forEach(version -> newerThanKnown(version).ifPresent(lines::add));
    boolean upgrades =
        scenario.steps().stream()
            .anyMatch(step -> step.definition().purpose() == StepPurpose.CLUSTER_UPGRADE);
    if (upgrades && scenario.expected().pass() && !scenario.expectations().backupBeforeChange()) {
      lines.add(
          "advice: this upgrade can pass without a backup; add \"backup: before-change\" to"
              + " \"expect\"");
    }
    List<String> pending = new ArrayList<>(nodes(StepPurpose.SYSTEM_UPDATE));
    pending.removeAll(nodes(StepPurpose.REBOOT));
    if (!pending.isEmpty()) {
      lines.add(
          "advice: %s get updates and no reboot; a new kernel is not in use before reboot-node"
              .formatted(pending));
    }
    Stream.concat(nodes(StepPurpose.SYSTEM_UPDATE).stream(), nodes(StepPurpose.REBOOT).stream())
        .distinct()
        .filter(
            node ->
                scenario.topology().nodes().contains(new NodeName(node))
                    && !nodes(StepPurpose.DRAIN).contains(node))
        .forEach(
            node ->
                lines.add(
                    "advice: %s is updated or rebooted, but never drained; check the node names"
                        .formatted(node)));
    return lines;
  }

  private List<String> nodes(StepPurpose purpose) {
    return scenario.steps().stream()
        .filter(step -> step.definition().purpose() == purpose)
        .map(PlannedStep::node)
        .distinct()
        .toList();
  }

  private static Optional<String> newerThanKnown(Version version) {
    return Releases.known().kubeadm().stream()
        .filter(known -> known.minorsAhead(version) == 0)
        .reduce((older, newer) -> newer)
        .filter(newest -> newest.isOlderThan(version))
        .map(
            newest ->
                "advice: Firedrill does not know %s, and simulates it like %s; check the number"
                    .formatted(version, newest));
  }
}
