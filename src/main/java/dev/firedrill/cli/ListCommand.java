package dev.firedrill.cli;

import dev.firedrill.cli.options.Output;
import dev.firedrill.eks.run.EksSimulation;
import dev.firedrill.model.DurationText;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Version;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.cluster.Backends;
import dev.firedrill.scenario.Scenario;
import dev.firedrill.scenario.ScenarioDraft;
import dev.firedrill.scenario.ScenarioFile;
import dev.firedrill.scenario.ScenarioLibrary;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code firedrill list}: the scenarios, the recovery objectives and the backends. */
@Command(
    name = "list",
    description = "Lists the scenarios, the recovery objectives and the backends.",
    mixinStandardHelpOptions = true)
final class ListCommand implements Callable<Integer> {

  /** The width of most terminals. */
  private static final int COLUMNS = 100;

  private static final int NAME_COLUMNS = 32;

  /** More versions are shown as a range. */
  private static final int MOST_VERSIONS = 4;

  private final ProjectFiles home;
  private final Backends backends;

  @Mixin private Output output = new Output();

  @Option(
      names = "--all",
      description = "Also lists the wrong runbooks, which must fail, and the regression scenarios.")
  private boolean all;

  ListCommand(ProjectFiles home, Backends backends) {
    this.home = home;
    this.backends = backends;
  }

  @Override
  public Integer call() {
    ScenarioLibrary library = home.library();
    List<ScenarioLine> scenarios =
        library.names().stream().map(name -> ScenarioLine.of(name, library)).toList();
    List<ObjectiveLine> objectives =
        Arrays.stream(RecoveryObjective.values()).map(ObjectiveLine::of).toList();
    List<BackendLine> found = backends.all().stream().map(BackendLine::of).toList();
    if (output.isJson()) {
      output.json(Map.of("scenarios", scenarios, "objectives", objectives, "backends", found));
      return ExitCode.OK;
    }
    for (Group group : Group.values()) {
      List<ScenarioLine> members = scenarios.stream().filter(each -> each.is(group)).toList();
      if (!members.isEmpty() && (all || !group.onlyWithAll)) {
        output.line(group.title);
        members.forEach(each -> output.line(each.text()));
      }
    }
    if (!all) {
      output.line("--all also lists wrong runbooks, which must fail, and regression scenarios.");
    }
    output.line("Recovery objectives, for \"certify --objectives\"");
    objectives.forEach(line -> output.line(line.text()));
    output.line("Backends, for \"--backend\"");
    found.forEach(line -> output.line(line.text()));
    output.line(
        row(
            EksSimulation.BACKEND,
            "only for \"run\" with a file of scenarios/eks, for example: run eks/upgrade"));
    return ExitCode.OK;
  }

  /** The name and the text, which continues in its own column. */
  private static String row(String name, String text) {
    StringBuilder row = new StringBuilder(("  %-" + NAME_COLUMNS + "s").formatted(name));
    if (name.length() > NAME_COLUMNS) {
      row.append(System.lineSeparator()).append(" ".repeat(NAME_COLUMNS + 2));
    }
    int column = NAME_COLUMNS + 2;
    for (String word : text.split(" ")) {
      if (column + 1 + word.length() > COLUMNS) {
        row.append(System.lineSeparator()).append(" ".repeat(NAME_COLUMNS + 2));
        column = NAME_COLUMNS + 2;
      }
      row.append(' ').append(word);
      column += 1 + word.length();
    }
    return row.toString();
  }

  /** The groups of scenarios, in the order of the output. */
  enum Group {
    CHANGES("Planned changes", false),
    RECOVERIES("Recoveries, one for each recovery objective", false),
    FAULTS("Other faults", false),
    WRONG("Wrong runbooks, which must fail", true),
    REGRESSION("Regression scenarios", true),
    INVALID("Scenario files with errors", false);

    private final String title;
    private final boolean onlyWithAll;

    Group(String title, boolean onlyWithAll) {
      this.title = title;
      this.onlyWithAll = onlyWithAll;
    }

    static Group of(String name, Scenario scenario) {
      if (name.startsWith("wrong/") || name.contains("/wrong-")) {
        return WRONG;
      }
      if (name.startsWith("regression/")) {
        return REGRESSION;
      }
      if (scenario.plannedFault().isEmpty()) {
        return CHANGES;
      }
      return scenario.objective().isPresent() ? RECOVERIES : FAULTS;
    }
  }

  /** A scenario, or the errors in its file. */
  record ScenarioLine(
      String name,
      Group group,
      String cluster,
      String objective,
      String expectedVerdict,
      String description,
      List<String> problems) {

    static ScenarioLine of(String name, ScenarioLibrary library) {
      ScenarioDraft draft = ScenarioFile.read(library.scenario(name), library);
      Scenario scenario = draft.scenario();
      if (scenario == null) {
        List<String> problems = draft.problems().stream().map(Object::toString).toList();
        return new ScenarioLine(name, Group.INVALID, "", "", "", "", problems);
      }
      return new ScenarioLine(
          name,
          Group.of(name, scenario),
          scenario.topology().name(),
          scenario.objective().map(RecoveryObjective::key).orElse("none"),
          scenario.expected().pass() ? "PASS" : "FAIL",
          scenario.description(),
          List.of());
    }

    boolean is(Group other) {
      return group == other;
    }

    String text() {
      return problems.isEmpty()
          ? row(name, description)
          : "  %s: %s".formatted(name, String.join("; ", problems));
    }
  }

  /** A recovery objective. */
  record ObjectiveLine(
      String name, String fault, String recovery, long limitSeconds, String limit) {

    static ObjectiveLine of(RecoveryObjective objective) {
      return new ObjectiveLine(
          objective.key(),
          objective.fault(),
          objective.recovery(),
          objective.upperBound().toSeconds(),
          DurationText.text(objective.upperBound()));
    }

    String text() {
      return row(name, "%s: recovers within %s".formatted(fault, limit));
    }
  }

  /**
   * A backend with the versions of Kubernetes that its clusters can have now. It has none if the
   * images or the container engine are missing.
   */
  record BackendLine(String name, String scope, boolean usable, List<String> versions) {

    static BackendLine of(Backend backend) {
      List<String> ready = backend.ready().stream().map(Version::toString).toList();
      return new BackendLine(backend.name(), backend.scope(), !ready.isEmpty(), ready);
    }

    String text() {
      String where =
          usable
              ? "ready: "
                  + (versions.size() > MOST_VERSIONS ? range() : String.join(", ", versions))
              : "not available; see docs/real-clusters.md";
      return row(name, scope.isEmpty() ? where : scope + "; " + where);
    }

    private String range() {
      return versions.get(0) + " to " + versions.get(versions.size() - 1);
    }
  }
}
