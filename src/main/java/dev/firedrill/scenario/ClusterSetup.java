package dev.firedrill.scenario;

import dev.firedrill.fault.ExpireCertificates;
import dev.firedrill.fault.FaultContext;
import dev.firedrill.history.Observation.Phase;
import dev.firedrill.model.Arguments;
import dev.firedrill.model.GoDuration;
import dev.firedrill.model.Seed;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.StepDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * The state of a cluster at the start of a run, and the disasters that start from the same state.
 */
public final class ClusterSetup {
  /** The start of the keywords of steps under {@code setup}. */
  public static final String KEYWORD = "setup: ";

  static final String AGE = "certificates-left";
  static final String AFTER = "after-each-disaster";
  private static final String DISASTERS = "disasters";

  private ClusterSetup() {}

  /**
   * Reads the disasters of a valid scenario. Each gets its cluster, version, workload and setup.
   */
  public static List<ScenarioDraft> disasters(Scenario main, ScenarioLibrary library) {
    Map<Object, Object> shared = keys(main.source());
    List<ScenarioDraft> drafts = new ArrayList<>();
    for (Object name : list(shared, DISASTERS)) {
      Path file = file(name.toString(), main.file(), library);
      ScenarioLibrary plain = library.choosing(VersionChoice.OF_THE_FILE);
      Map<Object, Object> keys = keys(YamlFile.text(file, new ArrayList<>()).orElseThrow());
      Stream.of("cluster", "workload", "setup", AGE)
          .filter(shared::containsKey)
          .forEach(key -> keys.put(key, shared.get(key)));
      keys.put("name", main.name() + "-" + keys.get("name"));
      keys.put("version", main.version().toString());
      keys.put(
          "after",
          Stream.of(list(shared, AFTER), list(keys, "after")).flatMap(List::stream).toList());
      // Paths start at the main file. Problems name both files.
      Path both =
          main.file().resolveSibling(main.file().getFileName() + " with " + file.getFileName());
      drafts.add(
          ScenarioFile.read(
              both, new Dump(DumpSettings.builder().build()).dumpToString(keys), plain));
    }
    return drafts;
  }

  /** Checks that each disaster is a file with a fault. */
  static void check(YamlMapping top, ScenarioLibrary library) {
    if (top.find(DISASTERS).isEmpty()) {
      top.find(AFTER).ifPresent(item -> item.wrong("works only with \"disasters\""));
    }
    for (YamlValue item : top.find(DISASTERS).map(YamlValue::items).orElse(List.of())) {
      try {
        item.text()
            .flatMap(name -> YamlFile.read(file(name, item.file(), library), item.problems()))
            .flatMap(YamlValue::fields)
            .filter(keys -> keys.find("fault").isEmpty())
            .ifPresent(keys -> item.wrong("expected a scenario with \"fault\""));
      } catch (InvalidFile e) {
        item.problems().addAll(e.problems());
      }
    }
  }

  private static Path file(String name, Path main, ScenarioLibrary library) {
    return name.endsWith(".yaml") ? main.resolveSibling(name) : library.scenario(name);
  }

  private static Map<Object, Object> keys(String yaml) {
    return new LinkedHashMap<>(
        (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  private static List<?> list(Map<Object, Object> keys, String key) {
    return keys.get(key) instanceof List<?> items ? items : List.of();
  }

  /** The step for {@code certificates-left}. It is in no vocabulary, so no runbook can call it. */
  static PlannedStep aging(String written) {
    Duration left = GoDuration.parse(written);
    if (left.toDays() < 1) {
      throw new IllegalArgumentException(
          "expected at least 1d; for expired certificates use the fault expire-certificates");
    }
    return PlannedStep.of(
        0,
        Phase.CREATE,
        new StepDefinition(
            "age-certificates",
            "lets the leaf certificates end earlier",
            List.of(),
            any -> new AgeCertificates(left)),
        new Arguments(Map.of()),
        Map.of("left", written));
  }

  private record AgeCertificates(Duration left) implements Operation {
    @Override
    public List<String> changes() {
      return List.of("the leaf certificates expire in %d days".formatted(left.toDays()));
    }

    @Override
    public String run(OperationContext context) {
      new ExpireCertificates(List.of("all"), List.of(), left)
          .inject(
              new FaultContext(
                  context.cluster(),
                  context.distribution(),
                  context::shell,
                  new Seed(0),
                  context.backups()));
      return changes().get(0);
    }
  }
}
