package dev.firedrill.report.page;

import dev.firedrill.history.ManagedClusterSeen;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.timeline.ObservedRun;
import dev.firedrill.report.timeline.VersionChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The observed version of each component on each node, and the time of each change. */
final class VersionsSection {

  private final ObservedRun run;
  private final List<VersionChange> changes;

  VersionsSection(ObservedRun run) {
    this.run = run;
    this.changes = VersionChange.of(run.history());
  }

  void write(Markup page) {
    page.open("section", "id", "versions").leaf("h2", "Versions");
    List<ManagedClusterSeen> states = run.history().of(ManagedClusterSeen.class).toList();
    if (!states.isEmpty()) {
      managed(page, List.of(states.get(0), states.get(states.size() - 1)));
      return;
    }
    if (changes.isEmpty()) {
      page.leaf("p", "No versions were observed.", "class", "quiet").close().line();
      return;
    }
    List<Component> components = changes.stream().map(VersionChange::component).distinct().toList();
    page.open("div", "class", "scroll").open("table", "class", "versions").open("thead").open("tr");
    page.leaf("th", "node");
    components.forEach(component -> page.leaf("th", component.value()));
    page.close().close().open("tbody").line();
    for (NodeName node : run.nodes()) {
      page.open("tr").leaf("th", node.value());
      components.forEach(component -> cell(page, node, component));
      page.close().line();
    }
    page.close().close().close().close().line();
  }

  private void cell(Markup page, NodeName node, Component component) {
    page.open("td");
    changes.stream()
        .filter(change -> change.node().equals(node) && change.component().equals(component))
        .forEach(
            change -> {
              if (change.isFirstSight()) {
                page.leaf("div", change.to());
              } else {
                page.open("div")
                    .leaf("b", "→ " + change.to())
                    .text(" ")
                    .leaf("span", run.course().offset(change.at()), "class", "quiet")
                    .close();
              }
            });
    page.close();
  }

  private static void managed(Markup page, List<ManagedClusterSeen> states) {
    page.open("div", "class", "scroll").open("table", "class", "versions").open("thead").open("tr");
    page.leaf("th", "part").leaf("th", "before").leaf("th", "after").close().close().open("tbody");
    Map<String, ManagedClusterSeen.Part> parts = new LinkedHashMap<>();
    states.forEach(state -> state.parts().forEach(part -> parts.put(part.toString(), part)));
    parts.forEach(
        (name, part) -> {
          page.open("tr").leaf("th", name);
          states.forEach(
              state ->
                  page.leaf(
                      "td", state.find(part).map(seen -> seen.version().toString()).orElse("")));
          page.close().line();
        });
    page.close().close().close().close().line();
  }
}
