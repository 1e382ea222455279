package dev.firedrill.compare;

import dev.firedrill.eks.run.EksSimulation;
import dev.firedrill.history.HistoryFile;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.history.Observation.StepStarted;
import dev.firedrill.report.folder.DamagedRunFolder;
import dev.firedrill.report.folder.RunDescription;
import dev.firedrill.report.folder.RunFolder;
import dev.firedrill.report.overview.SavedRun;
import dev.firedrill.run.Backend;
import dev.firedrill.run.CommandRefused;
import dev.firedrill.run.ExitCode;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.verdict.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page that compares the distributions. The newest saved run of each scenario on each backend
 * counts.
 */
public final class Comparison {

  private static final String HEAD =
      "| backend | first version | result | time | lost writes | run |\n|---|---|---|---|---|---|\n";

  private final ProjectFiles home;
  private final Map<List<String>, Path> newest = new HashMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final String text;

  /**
   * Reads the runs below that folder.
   *
   * @throws CommandRefused if a run is damaged, because an older run would take its place
   */
  public Comparison(ProjectFiles home, Path reports) {
    this.home = home;
    String page = template();
    try {
      RunFolder.all(reports).stream().sorted().forEach(this::note);
      for (String scenario : ComparisonRuns.scenarios()) {
        page = page.replace("@" + scenario + "@", new Section(scenario).text());
      }
    } catch (UncheckedIOException | DamagedRunFolder damaged) {
      throw new CommandRefused(
          List.of(
              "comparing the runs in %s: expected readable runs, observed: %s. Next: delete that run, or use another folder with --reports"
                  .formatted(reports, damaged.getMessage())),
          ExitCode.INCONCLUSIVE);
    }
    this.text = page;
  }

  /** The page, in Markdown. */
  public String text() {
    return text;
  }

  /** The worst verdict. A missing or interrupted run is INCONCLUSIVE. */
  public Outcome outcome() {
    return Outcome.worst(outcomes);
  }

  private void note(Path folder) {
    String scenario = folder.getParent().getFileName().toString();
    if (ComparisonRuns.scenarios().contains(scenario)
        || scenario.equals(ComparisonRuns.EKS_UPGRADE)) {
      newest.put(List.of(scenario, RunFolder.open(folder).description().backend()), folder);
    }
  }

  private static String template() {
    try (InputStream template = Comparison.class.getResourceAsStream("comparison.txt")) {
      return new String(template.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the template of the comparison", e);
    }
  }

  /** The table of one scenario, and the steps of its runs. */
  private final class Section {

    private final StringBuilder table = new StringBuilder(HEAD);
    private final Map<String, List<String>> backendsByRemark = new LinkedHashMap<>();

    Section(String scenario) {
      if (scenario.equals(ComparisonRuns.UPGRADE)) {
        addRuns(ComparisonRuns.EKS_UPGRADE, EksSimulation.BACKEND, "eks");
      } else {
        addWithoutRun(
            "EKS",
            scenario.matches("worker-failure|total-cluster-loss")
                ? "not rehearsed"
                : "not yours to recover");
      }
      for (Backend backend : ComparisonRuns.backends()) {
        List<String> reasons = new RunPrerequisites(home, backend).inapplicable(scenario);
        if (reasons.isEmpty()) {
          addRuns(scenario, backend.name(), backend.distribution().name());
        } else {
          addWithoutRun(backend.name(), "not applicable");
          remark(backend.name(), reasons.get(0).replaceFirst(".*?not applicable to \\S+ ", ""));
        }
      }
    }

    private void addRuns(String scenario, String simulated, String real) {
      List<Path> runs =
          Stream.of(simulated, real)
              .flatMap(backend -> Stream.ofNullable(newest.get(List.of(scenario, backend))))
              .toList();
      runs.stream().map(SavedRun::read).forEach(this::add);
      if (runs.isEmpty()) {
        outcomes.add(Outcome.INCONCLUSIVE);
        addWithoutRun(simulated, "no run saved");
      }
    }

    private void addWithoutRun(String backend, String why) {
      table.append("| %s | - | %s | - | - | - |\n".formatted(backend, why));
    }

    private void add(SavedRun saved) {
      RunDescription run = saved.run();
      outcomes.add(saved.verdict() == null ? Outcome.INCONCLUSIVE : saved.verdict().outcome());
      table.append(
          "| %s | %s | %s | %s | %s | `%s/%s` |\n"
              .formatted(
                  run.backend(),
                  run.version(),
                  saved.badge().text(),
                  saved.tookText(),
                  Objects.toString(saved.figures().lostWrites(), "not measured"),
                  run.scenario(),
                  saved.folder().getFileName()));
      if (saved.verdict() != null) {
        remark(run.backend(), steps(saved));
      }
    }

    private static String steps(SavedRun saved) {
      Map<String, Long> counts =
          HistoryFile.read(RunFolder.open(saved.folder()).historyFile())
              .of(StepStarted.class)
              .filter(step -> step.phase() == Phase.CHANGE || step.phase() == Phase.RECOVERY)
              .collect(
                  Collectors.groupingBy(
                      StepStarted::step, LinkedHashMap::new, Collectors.counting()));
      return counts.isEmpty()
          ? "no steps"
          : counts.entrySet().stream()
              .map(
                  each ->
                      "`"
                          + each.getKey()
                          + "`"
                          + (each.getValue() > 1 ? " (" + each.getValue() + ")" : ""))
              .collect(Collectors.joining(", ", "the steps of the run are ", ""));
    }

    private void remark(String backend, String remark) {
      backendsByRemark.computeIfAbsent(remark, first -> new ArrayList<>()).add(backend);
    }

    String text() {
      return table
          + backendsByRemark.entrySet().stream()
              .map(each -> "- " + String.join(", ", each.getValue()) + ": " + each.getKey() + ".")
              .map(line -> "\n" + line.replaceAll("(.{1,130})( |$)", "$1\n  ").strip())
              .collect(Collectors.joining());
    }
  }
}
