package dev.firedrill.eks.run;

import dev.firedrill.eks.ClusterFile;
import dev.firedrill.eks.EksStep;
import dev.firedrill.eks.EksStep.Action;
import dev.firedrill.eks.EksStep.Options;
import dev.firedrill.eks.EksValues;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.VersionCatalog;
import dev.firedrill.model.ExpectedVerdict;
import dev.firedrill.model.Version;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.scenario.InvalidFile;
import dev.firedrill.scenario.Problem;
import dev.firedrill.scenario.Suggestion;
import dev.firedrill.scenario.YamlFile;
import dev.firedrill.scenario.YamlMapping;
import dev.firedrill.scenario.YamlValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A scenario for the simulated EKS endpoint. {@code docs/eks.md} explains its keys.
 *
 * @param unreliable true if the endpoint throttles calls and drops connections
 */
public record EksScenario(
    EksRunbook runbook, ClusterFile cluster, Hazards hazards, boolean unreliable) {
  private static final List<String> STEPS =
      Stream.of(Action.values()).map(Action::toString).toList();

  /**
   * Reads a scenario and its cluster file.
   *
   * @param from replaces the version at the start, unless it is null
   * @param to replaces the target version, unless it is null
   * @throws InvalidFile with all problems of both files
   */
  public static EksScenario read(
      Path file, ProjectFiles home, @Nullable Version from, @Nullable Version to) {
    List<Problem> problems = new ArrayList<>();
    return YamlFile.text(file, problems)
        .flatMap(
            text ->
                YamlFile.compose(file, text, problems)
                    .flatMap(
                        top ->
                            top.mapping(
                                keys ->
                                    new Reader(top, keys, problems).read(text, home, from, to))))
        .filter(read -> problems.isEmpty())
        .orElseThrow(() -> new InvalidFile(problems));
  }

  /** Reads a Kubernetes version that the simulated endpoint offers. */
  public static Version version(String text) {
    return EksValues.minor(
        EksValues.oneOf(VersionCatalog.minors()).apply(EksValues.text(EksValues.minor(text))));
  }

  private record Reader(YamlValue top, YamlMapping keys, List<Problem> problems) {
    @Nullable EksScenario read(
        String source, ProjectFiles home, @Nullable Version start, @Nullable Version target) {
      Optional<ClusterFile> cluster =
          keys.need("cluster")
              .flatMap(YamlValue::text)
              .map(
                  name ->
                      name.endsWith(".yaml")
                          ? top.file().resolveSibling(name)
                          : home.path().resolve("clusters/eks/" + name + ".yaml"))
              .flatMap(path -> ClusterFile.read(path, problems));
      Version from =
          Objects.requireNonNullElse(
              start,
              keys.optional(
                  "version",
                  EksScenario::version,
                  cluster.map(ClusterFile::version).orElse(EksValues.minor(0))));
      Version to =
          Objects.requireNonNullElse(
              target, keys.optional("to", EksScenario::version, EksValues.minor(from.minor() + 1)));
      if (!from.isOlderThan(to)) {
        top.wrong(
            "expected a target version after %s, found %s"
                .formatted(EksValues.text(from), EksValues.text(to)));
      }
      List<EksStep> steps = new ArrayList<>(steps("before", to));
      keys.need("change");
      int minor = from.minor();
      do {
        steps.addAll(steps("change", EksValues.minor(++minor)));
      } while (minor < to.minor() && problems.isEmpty());
      steps.addAll(steps("after", to));
      EksRunbook runbook =
          new EksRunbook(
              keys.required("name", EksValues::name, ""),
              keys.optional("description", String::strip, ""),
              from,
              to,
              steps,
              keys.find("expect")
                  .flatMap(value -> value.mapping(Reader::expected))
                  .orElse(new ExpectedVerdict(true, "")),
              source);
      YamlMapping simulate =
          keys.find("simulate").flatMap(YamlValue::fields).orElse(YamlMapping.none(top));
      return cluster.map(file -> scenario(runbook, file.at(from), simulate)).orElse(null);
    }

    private static EksScenario scenario(EksRunbook runbook, ClusterFile file, YamlMapping keys) {
      List<String> groups = file.nodeGroups().stream().map(each -> each.nodegroupName()).toList();
      List<String> addOns = file.addOns().stream().map(each -> each.addonName()).toList();
      List<String> withPods =
          Stream.concat(
                  groups.stream(),
                  file.fargateProfiles().stream().map(each -> each.fargateProfileName()))
              .toList();
      List<String> updated =
          Stream.of(List.of(file.cluster().name()), addOns, groups).flatMap(List::stream).toList();
      Hazards hazards =
          new Hazards(
              keys.optional("blocking-budget", EksValues.oneOf(withPods), ""),
              keys.optional("edited-add-on", EksValues.oneOf(addOns), ""),
              keys.optional("failed-update", EksValues.oneOf(updated), ""),
              keys.optional(
                  "insight",
                  EksValues.oneOf(List.of("passing", "warning", "error", "missing")),
                  "passing"),
              keys.optional(
                  "free-addresses", EksValues.number(0, 65_536), Hazards.NONE.freeAddresses()),
              keys.optional("self-managed-nodes", EksValues.number(0, 100), 0));
      boolean unreliable = keys.optional("unreliable", EksValues::flag, false);
      keys.rejectOthers();
      return new EksScenario(runbook, file, hazards, unreliable);
    }

    private static ExpectedVerdict expected(YamlMapping keys) {
      boolean pass =
          keys.required("verdict", EksValues.oneOf(List.of("pass", "fail")), "pass").equals("pass");
      return new ExpectedVerdict(pass, pass ? "" : keys.required("reason", String::strip, ""));
    }

    private List<EksStep> steps(String key, Version to) {
      return keys.items(key).stream().flatMap(item -> step(item, to).stream()).toList();
    }

    private static Optional<EksStep> step(YamlValue item, Version to) {
      if (item.isText()) {
        return item.as(Reader::action).map(action -> new EksStep(action, to, Options.DEFAULT));
      }
      YamlMapping entry = item.fields().orElse(YamlMapping.none(item));
      if (entry.names().size() != 1) {
        item.wrong("expected one step, found " + entry.names());
        return Optional.empty();
      }
      String name = entry.names().get(0);
      return item.converted(name, Reader::action)
          .flatMap(
              action -> entry.find(name).orElseThrow().mapping(keys -> step(action, keys, to)));
    }

    private static EksStep step(Action action, YamlMapping keys, Version to) {
      Set<String> known = new EksStep(action, to, Options.DEFAULT).arguments().keySet();
      Predicate<String> flag =
          name -> known.contains(name) && keys.optional(name, EksValues::flag, false);
      var conflicts = Options.DEFAULT.conflicts();
      if (known.contains("conflicts")) {
        conflicts = keys.optional("conflicts", Options::conflicts, conflicts);
      }
      return new EksStep(
          action,
          keys.optional("to", EksScenario::version, to),
          new Options(conflicts, flag.test("force"), flag.test("ignore-insights")));
    }

    private static Action action(String name) {
      if (!STEPS.contains(name)) {
        throw new IllegalArgumentException(
            "EKS has no step \"%s\"%s".formatted(name, Suggestion.hint(name, STEPS)));
      }
      return Action.values()[STEPS.indexOf(name)];
    }
  }
}
