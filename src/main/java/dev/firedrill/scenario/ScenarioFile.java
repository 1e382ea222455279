package dev.firedrill.scenario;

import dev.firedrill.model.Expectations;
import dev.firedrill.model.ExpectedVerdict;
import dev.firedrill.model.GoDuration;
import dev.firedrill.model.LoadRates;
import dev.firedrill.model.RecoveryObjective;
import dev.firedrill.model.Topology;
import dev.firedrill.model.Version;
import dev.firedrill.release.Releases;
import dev.firedrill.scenario.Scope.Given;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads scenario files. {@code docs/scenarios.md} describes them. */
public final class ScenarioFile {

  private static final String VERSION = "version";
  private static final int REPLICAS = 4;
  private static final int LONGEST_NAME = 100;
  private static final Duration CONVERGE = Duration.ofMinutes(3);

  private final Path file;
  private final ScenarioLibrary library;
  private final Set<Problem> problems = new LinkedHashSet<>();
  private final Set<Version> versions = new TreeSet<>();
  private final Set<String> keywords = new LinkedHashSet<>();
  private @Nullable Topology topology;
  private String source = "";

  private ScenarioFile(Path file, ScenarioLibrary library) {
    this.file = file;
    this.library = library;
  }

  /** Reads a scenario file and all files that it uses, and checks them. Starts nothing. */
  public static ScenarioDraft read(Path file, ScenarioLibrary library) {
    ScenarioFile reading = new ScenarioFile(file, library);
    return draft(reading, YamlFile.text(file, reading.problems));
  }

  static ScenarioDraft read(Path file, String text, ScenarioLibrary library) {
    return draft(new ScenarioFile(file, library), Optional.of(text));
  }

  private static ScenarioDraft draft(ScenarioFile reading, Optional<String> text) {
    Optional<Scenario> scenario = reading.top(text).flatMap(reading::scenario);
    return new ScenarioDraft(
        reading.problems.isEmpty() ? scenario.orElse(null) : null,
        reading.topology,
        reading.versions,
        List.copyOf(reading.keywords),
        List.copyOf(reading.problems));
  }

  /** The keys of the file, with the versions that the library chooses. */
  private Optional<YamlMapping> top(Optional<String> text) {
    Optional<YamlMapping> written = text.flatMap(this::fields);
    if (written.isEmpty()) {
      return written;
    }
    source = library.applied(text.orElseThrow(), written.get());
    return fields(source);
  }

  private Optional<YamlMapping> fields(String text) {
    return YamlFile.compose(file, text, problems).flatMap(YamlValue::fields);
  }

  private Optional<Scenario> scenario(YamlMapping top) {
    Optional<String> name = top.need("name").flatMap(item -> item.as(ScenarioFile::name));
    String description = top.find("description").flatMap(YamlValue::text).orElse("");
    Optional<RecoveryObjective> row =
        top.find("row")
            .filter(item -> !Optional.of("none").equals(item.text()))
            .flatMap(item -> item.as(ScenarioFile::row));
    topology = top.need("cluster").flatMap(this::topology).orElse(null);
    Optional<Version> version =
        top.need(VERSION).flatMap(item -> item.as(library.dialect().releases()::named));
    version.ifPresent(versions::add);
    Optional<Version> to = top.find("to").flatMap(this::release);
    Journey journey =
        version
            .map(from -> new JourneyReader(library.dialect().releases()).read(top, from))
            .orElse(new Journey(List.of()));
    journey.hops().forEach(hop -> versions.add(hop.to()));
    Map<String, Given> named = new HashMap<>(Scope.drainOptions(top));
    // An invalid version is one problem, not one more in each step that uses it.
    Version any = version.or(() -> to).orElseGet(this::newest);
    top.find(VERSION)
        .ifPresent(item -> named.put(VERSION, new Given(version.orElse(any).toString(), item)));
    top.find("to").ifPresent(item -> named.put("to", new Given(to.orElse(any).toString(), item)));
    Optional<YamlMapping> workload = top.find("workload").flatMap(YamlValue::fields);
    LoadRates load = workload.map(ScenarioFile::load).orElse(new LoadRates(0, 0));
    int replicas = workload.map(ScenarioFile::replicas).orElse(REPLICAS);
    List<Path> manifests = workload.map(this::manifests).orElse(List.of());
    workload.ifPresent(YamlMapping::rejectOthers);
    Optional<YamlValue> fault = top.find("fault");
    int before = problems.size();
    List<PlannedStep> steps =
        new RunbookReader(library, topology, keywords, versions).read(top, journey, named);
    boolean complete = topology != null && version.isPresent() && problems.size() == before;
    FaultReader faults = new FaultReader(topology, library.dialect(), keywords::addAll);
    Optional<PlannedFault> planned = fault.flatMap(faults::read);
    RecoveryWait recovery = recovery(top);
    Duration converge = duration(top, "converge").orElse(CONVERGE);
    Optional<ExpectReader> expect =
        top.need("expect")
            .flatMap(YamlValue::fields)
            .map(
                fields ->
                    new ExpectReader(
                        fields,
                        library.dialect().releases(),
                        key ->
                            Optional.ofNullable(named.get(key)).map(Given::text).orElse("$" + key),
                        ScheduleReader.hasChosenFaults(top)));
    Optional<Expectations> expectations =
        expect.flatMap(
            reader ->
                fault.isPresent()
                    ? reader.expectations(to.or(() -> version), row, sparesApi(planned))
                    : reader.expectations(
                        top.find("to").isPresent()
                            ? Optional.of(to.orElse(any))
                            : version.filter(only -> isOnly(only))));
    Optional<ExpectedVerdict> expected = expect.map(ExpectReader::verdict);
    Demands.check(top, row, planned, topology, load, steps);
    Optional<Version> end = expectations.map(Expectations::version);
    if (versions.size() > 1
        && expected.filter(ExpectedVerdict::pass).isPresent()
        && end.filter(wanted -> !versions.contains(wanted)).isPresent()) {
      top.find("expect")
          .orElseThrow()
          .wrong(
              "expects version %s at the end, but no step names it; the steps name %s"
                  .formatted(end.get(), new TreeSet<>(versions)));
    }
    end.ifPresent(versions::add);
    Optional<Schedule> schedule =
        top.find("schedule")
            .flatMap(item -> new ScheduleReader(faults, steps, complete).read(item));
    top.rejectOthers();
    if (!problems.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Scenario(
            name.orElseThrow(),
            description,
            row.orElse(null),
            Objects.requireNonNull(topology),
            version.orElseThrow(),
            load,
            replicas,
            manifests,
            steps,
            planned.orElse(null),
            recovery,
            converge,
            expectations.orElseThrow(),
            expected.orElseThrow(),
            schedule.orElse(null),
            file,
            source));
  }

  private boolean sparesApi(Optional<PlannedFault> planned) {
    return topology != null && planned.filter(each -> each.fault().sparesApi(topology)).isPresent();
  }

  /** True if no step names another version, so that the cluster keeps this one. */
  private boolean isOnly(Version version) {
    return versions.equals(Set.of(version));
  }

  private Version newest() {
    List<Version> known = new ArrayList<>(library.dialect().releases().stands().values());
    return Collections.max(known.isEmpty() ? Releases.known().kubeadm() : known);
  }

  private Optional<Version> release(YamlValue item) {
    return item.as(library.dialect().releases()::named);
  }

  private static RecoveryWait recovery(YamlMapping top) {
    if (top.find("fault").isEmpty()) {
      Stream.of("settle", "recovered-within")
          .flatMap(key -> top.find(key).stream())
          .forEach(item -> item.wrong("works only with \"fault\""));
    }
    return new RecoveryWait(
        duration(top, "settle").orElse(RecoveryWait.DEFAULT.settle()),
        duration(top, "recovered-within").orElse(RecoveryWait.DEFAULT.limit()));
  }

  private static Optional<Duration> duration(YamlMapping top, String name) {
    return top.find(name).flatMap(item -> item.as(GoDuration::parse));
  }

  private Optional<Topology> topology(YamlValue item) {
    if (!item.isText()) {
      return item.fields().flatMap(TopologyFile::sized);
    }
    return item.text()
        .flatMap(
            written -> {
              Path cluster = library.cluster(written, file);
              try {
                return Optional.of(library.topologies().apply(cluster));
              } catch (InvalidFile e) {
                if (Files.exists(cluster)) {
                  problems.addAll(e.problems());
                } else {
                  item.wrong(
                      "there is no cluster \"%s\"%s"
                          .formatted(written, Suggestion.hint(written, library.clusterNames())));
                }
                return Optional.empty();
              }
            });
  }

  private static LoadRates load(YamlMapping workload) {
    return new LoadRates(rate(workload, "http"), rate(workload, "ledger"));
  }

  /** Negative for an invalid rate, so that it differs from none. */
  private static int rate(YamlMapping workload, String name) {
    return workload.find(name).map(item -> item.as(Counts::perSecond).orElse(-1)).orElse(0);
  }

  /** Files beside the scenario. */
  private List<Path> manifests(YamlMapping workload) {
    List<Path> files = new ArrayList<>();
    for (YamlValue item : workload.items("manifests")) {
      item.text()
          .map(file.toAbsolutePath()::resolveSibling)
          .ifPresent(
              path -> {
                files.add(path);
                if (!Files.isReadable(path)) {
                  item.wrong("there is no file " + path);
                }
              });
    }
    return files;
  }

  private static int replicas(YamlMapping workload) {
    return workload.optional("replicas", Counts::replicas, REPLICAS);
  }

  private static String name(String text) {
    if (text.length() > LONGEST_NAME) {
      throw new IllegalArgumentException(
          "the name has %d characters; expected at most %d".formatted(text.length(), LONGEST_NAME));
    }
    if (!text.matches("[a-z0-9]([-.a-z0-9]*[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "\"" + text + "\" is not a name; expected lower-case letters, digits, dots and hyphens");
    }
    return text;
  }

  private static RecoveryObjective row(String text) {
    return RecoveryObjective.find(text)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "\""
                        + text
                        + "\" is not a recovery objective"
                        + Suggestion.hint(text, RecoveryObjective.keys())));
  }
}
