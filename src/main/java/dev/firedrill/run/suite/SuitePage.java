package dev.firedrill.run.suite;

import dev.firedrill.history.History;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.history.Observation.StepFinished;
import dev.firedrill.history.StateSeen;
import dev.firedrill.model.DurationText;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.report.certification.RecoveryHeader;
import dev.firedrill.report.chart.Markup;
import dev.firedrill.report.page.Table;
import dev.firedrill.report.page.VerdictBadge;
import dev.firedrill.run.RunSummary;
import dev.firedrill.scenario.PlannedStep;
import dev.firedrill.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the questions of a cluster's owner from the runs of a {@link Suite}. */
record SuitePage(Suite suite, List<Scenario> scenarios, History history) {
  private static final Pattern DAYS = Pattern.compile("expires in (\\d+) d.*");

  void write() {
    Markup page = new Markup();
    Scenario main = scenarios.get(0);
    RunSummary first = suite.runs().get(0);
    new RecoveryHeader(
            suite.verdict(),
            "%s: %s.".formatted(main.name(), suite.passed()),
            "%d control plane nodes, %d worker nodes, %d requests a second; %s backend, seed %d"
                .formatted(
                    main.topology().controlPlanes().size(),
                    main.topology().workers().size(),
                    main.load().httpPerSecond(),
                    first.backend(),
                    first.seed()),
            first.simulated())
        .write(page);
    section(
        page,
        "Does the change work?",
        "Versions: %s. The report of the run lists each command.".formatted(first.versionsText()));
    runs(page, 0, 1);
    section(
        page,
        "Does the cluster recover?",
        "Each disaster starts on a new cluster at %s with the same setup. The times do not include finding the cause."
            .formatted(main.version()));
    runs(page, 1, suite.runs().size());
    section(
        page,
        "When do the certificates expire?",
        "At the start: %s. The table shows the end of the change."
            .formatted(result("age-certificates").orElse("new certificates")));
    certificates(page);
    section(
        page,
        "How much data can be lost?",
        "A restore loses all writes since its snapshot. The runs take theirs just before the fault. "
            + result("check-backup-schedule")
                .map(
                    checked ->
                        "With the hourly schedule, you lose up to one hour. Copy its files to another place, or they are lost with the machines.")
                .orElse("No backup schedule was checked."));
    page.close();
    section(
        page,
        "Are hardening and capacity in order after the change?",
        "The last result of each check. Findings of the disasters are above."
            + (first.simulated()
                ? " A simulated cluster stores Pod Security labels, network policies and audit flags, but does not enforce them."
                : ""));
    checks(page);
    try {
      Files.writeString(Path.of(suite.report()), page.close().close().close() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + suite.report(), e);
    }
  }

  private static void section(Markup page, String question, String answer) {
    page.open("section").leaf("h2", question).leaf("p", answer);
  }

  private void runs(Markup page, int from, int to) {
    Table table =
        new Table(page, "Run", "Verdict", "Took", "Limit", "Requests", "API gap", "Data loss");
    Path folder = Path.of(suite.report()).toAbsolutePath().getParent();
    for (int i = from; i < to; i++) {
      RunSummary run = suite.runs().get(i);
      Optional<RecoveryObjective> objective = scenarios.get(i).objective();
      page.open("tr")
          .open("td")
          .leaf(
              "a",
              objective.map(RecoveryObjective::fault).orElse(run.scenario()),
              "href",
              folder.relativize(Path.of(run.report()).toAbsolutePath()).toString())
          .close()
          .open("td");
      VerdictBadge.of(run.verdict()).writeSmall(page);
      page.close()
          .leaf("td", run.took())
          .leaf("td", objective.map(each -> DurationText.text(each.upperBound())).orElse("none"))
          .leaf("td", run.requestsText(), "class", "long")
          .leaf(
              "td",
              run.longestApiGapSeconds() == null
                  ? "not measured"
                  : RunSummary.text(run.longestApiGapSeconds()))
          .leaf("td", run.dataLoss(), "class", "long")
          .close();
      run.findings()
          .forEach(
              finding ->
                  page.open("tr")
                      .leaf("td", RunSummary.line(finding), "class", "long", "colspan", 7)
                      .close());
    }
    table.end();
    page.close();
  }

  private void certificates(Markup page) {
    Map<Integer, Set<String>> names = new TreeMap<>();
    history
        .of(StateSeen.class)
        .forEach(
            seen -> {
              Matcher days = DAYS.matcher(seen.state());
              if (days.matches() || seen.state().startsWith("expired")) {
                names
                    .computeIfAbsent(
                        days.matches() ? Integer.parseInt(days.group(1)) : 0,
                        any -> new TreeSet<>())
                    .add(seen.object().replaceAll("^the certificate | \\(.*", ""));
              }
            });
    Map<String, String> rows = new LinkedHashMap<>();
    names.forEach((days, each) -> rows.put(days.toString(), String.join(", ", each)));
    pairs(page, "Days left", "Certificates", rows);
  }

  private void checks(Markup page) {
    Map<String, String> rows = new LinkedHashMap<>();
    scenarios.get(0).steps().stream()
        .filter(
            step ->
                step.phase() != Phase.CREATE
                    && step.definition().name().matches("(verify|check)-.*"))
        .forEach(
            step ->
                rows.put(
                    step.title()
                        + Stream.of("verb", "resource", "client", "service")
                            .filter(step.written()::containsKey)
                            .map(key -> " " + step.written().get(key))
                            .collect(Collectors.joining()),
                    end(step)
                        .map(end -> (end.succeeded() ? "As expected: " : "FAILED: ") + end.detail())
                        .orElse("not run")));
    pairs(page, "Check", "Result", rows);
  }

  private static void pairs(Markup page, String left, String right, Map<String, String> rows) {
    Table table = new Table(page, left, right);
    (rows.isEmpty() ? Map.of("not observed", "") : rows)
        .forEach(
            (key, value) ->
                page.open("tr").leaf("td", key).leaf("td", value, "class", "long").close());
    table.end();
    page.close();
  }

  private Optional<String> result(String name) {
    return scenarios.get(0).steps().stream()
        .filter(step -> step.definition().name().equals(name))
        .flatMap(step -> end(step).stream())
        .filter(StepFinished::succeeded)
        .map(StepFinished::detail)
        .findFirst();
  }

  private Optional<StepFinished> end(PlannedStep step) {
    return history
        .of(StepFinished.class)
        .filter(end -> end.id().equals(step.id()))
        .reduce((earlier, later) -> later);
  }
}
