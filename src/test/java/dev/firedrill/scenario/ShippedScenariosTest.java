package dev.firedrill.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.firedrill.model.Version;
import dev.firedrill.operations.catalog.StepVocabulary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every file in scenarios/ can be run, and says what it should. */
class ShippedScenariosTest {

  private static final ScenarioLibrary LIBRARY =
      new ScenarioLibrary(Path.of("").toAbsolutePath(), StepVocabulary.steps(), TopologyFile::read);

  @TempDir Path folder;

  static Stream<String> names() {
    return LIBRARY.names().stream();
  }

  private static Scenario read(String name) {
    return ScenarioFile.read(LIBRARY.scenario(name), LIBRARY).require();
  }

  @ParameterizedTest
  @MethodSource("names")
  void it_has_no_problems_and_its_steps_say_what_they_change(String name) {
    Scenario scenario = read(name);
    assertThat(name).endsWith(scenario.name());
    assertThat(scenario.description()).isNotBlank();
    assertThat(scenario.steps()).allSatisfy(step -> assertThat(step.changes()).isNotNull());
  }

  @ParameterizedTest
  @MethodSource("names")
  void only_wrong_runbooks_and_war_stories_are_expected_to_fail(String name) {
    if (!name.startsWith("regression/")) {
      assertThat(read(name).expected().pass()).isEqualTo(!name.matches("wrong/.*|[^/]+/wrong-.*"));
    }
  }

  @Test
  void the_upgrade_replaces_no_kubelet_before_the_last_api_server() {
    List<String> steps =
        read("upgrade").steps().stream()
            .map(PlannedStep::definition)
            .map(definition -> definition.name())
            .toList();
    assertThat(steps.lastIndexOf("upgrade-control-plane"))
        .isLessThan(steps.indexOf("upgrade-kubelet"))
        .isGreaterThan(steps.indexOf("upgrade-first-control-plane"));
    assertThat(steps).endsWith("verify-cluster");
  }

  /** Each key without its value, with a value of another form, and with one from another file. */
  @ParameterizedTest
  @ValueSource(strings = {"upgrade", "worker-failure"})
  void a_missing_or_misplaced_key_is_a_problem_and_no_crash(String name) throws IOException {
    String text = Files.readString(LIBRARY.scenario(name));
    List<String> blocks = List.of(text.split("\n(?=\\S)"));
    Set<String> variants = new LinkedHashSet<>();
    for (String block : blocks) {
      String others =
          blocks.stream().filter(each -> !each.equals(block)).collect(Collectors.joining("\n"));
      String key = block.substring(0, block.indexOf(':'));
      variants.add(others);
      for (String value : List.of("", "x", "[x]", "[{x: y}]", "{x: y}", "[[x]]", "\"\"", "$to")) {
        variants.add(others + "\n" + key + ": " + value);
      }
      variants.add(others + "\nworkload:\n  " + block.replace("\n", "\n  "));
    }
    for (String added :
        List.of(
            "through: [v1.36.1]",
            "through: v1.36.1",
            "to: newest",
            "to: previous",
            "drains: every-minor",
            "settle: 5s",
            "recovered-within: 5m",
            "fault: {kill-machine: {node: worker-1}}",
            "change: [drain: {node: worker-1}]",
            "recovery: [verify-etcd]",
            "after: [verify-etcd]",
            "schedule: {seed: 1, faults: [{kill-machine: {node: worker-1, step: x}}]}")) {
      variants.add(text + "\n" + added);
      blocks.forEach(block -> variants.add((text + "\n" + added).replace(block + "\n", "")));
    }
    for (String variant : variants) {
      Path file = Files.writeString(folder.resolve("variant.yaml"), variant);
      for (VersionChoice choice :
          List.of(
              VersionChoice.OF_THE_FILE,
              new VersionChoice(Version.parse("v1.33.1"), null, true),
              new VersionChoice(null, Version.parse("v1.37.1"), false))) {
        assertThatCode(() -> ScenarioFile.read(file, LIBRARY.choosing(choice)))
            .as(variant)
            .doesNotThrowAnyException();
      }
    }
  }
}
