package dev.firedrill.run.cluster;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.firedrill.distribution.Distribution;
import dev.firedrill.distribution.k3s.K3sDistribution;
import dev.firedrill.fault.FaultDefinition;
import dev.firedrill.fault.FaultVocabulary;
import dev.firedrill.model.Arguments;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.Parameter;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.catalog.StepVocabulary;
import dev.firedrill.run.Backend;
import dev.firedrill.run.ProjectFiles;
import dev.firedrill.run.RunPrerequisites;
import dev.firedrill.scenario.TopologyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the backends and their distributions. */
class BackendsTest {

  @Test
  void unsupported_steps_and_faults_have_a_reason() {
    for (Backend backend : Backends.standard().all()) {
      backend
          .notApplicable()
          .forEach(
              (keyword, reason) -> {
                assertThat(keywords()).contains(withoutValue(keyword));
                requireValue(keyword);
                assertThat(reason).isNotBlank();
              });
    }
  }

  @Test
  void unsupported_argument_makes_the_scenario_unsupported() {
    assertThat(inapplicable("wrong/token-not-backed-up", "kubeadm"))
        .singleElement(as(STRING))
        .startsWith("damage-backup.how.no-join-token: not applicable to kubeadm: ");
    assertThat(inapplicable("wrong/token-not-backed-up", "k3s")).isEmpty();
    assertThat(inapplicable("wrong/same-name-on-all", "k3s"))
        .singleElement(as(STRING))
        .startsWith("restore-etcd.name: not applicable to k3s: ");
    assertThat(inapplicable("wrong/same-name-on-all", "kubeadm")).isEmpty();
    assertThat(inapplicable("wrong/restored-on-one-member", "k3s")).isEmpty();
  }

  @Test
  void clusters_with_sqlite_need_k3s_and_have_no_etcd_members() {
    assertThat(inapplicable("sqlite-data-loss", "simulated-k3s")).isEmpty();
    assertThat(inapplicable("sqlite-data-loss", "simulated"))
        .containsExactly(
            "the datastore SQLite: not applicable to kubeadm, which supports only [etcd]; choose"
                + " --backend simulated-k3s");
    assertThat(inapplicable("sqlite-data-loss", "k3s")).isEmpty();
    Distribution withSqlite = new K3sDistribution().with(Datastore.SQLITE);
    assertThat(withSqlite.notApplicable())
        .containsKeys("remove-etcd-member", "defragment-etcd")
        .doesNotContainKeys("back-up-etcd", "restore-etcd", "verify-etcd");
    assertThat(keywords()).containsAll(Set.of("remove-etcd-member", "list-etcd-members"));
  }

  @Test
  void only_simulated_kubeadm_clusters_have_ipv6_addresses() {
    for (String name : List.of("ipv6", "dual-stack")) {
      Topology topology = TopologyFile.read(Path.of("clusters", name + ".yaml"));
      for (Backend backend : Backends.standard().all()) {
        List<String> problems = backend.problems(topology, Set.of());
        if (backend.name().equals("simulated")) {
          assertThat(problems).isEmpty();
        } else {
          assertThat(problems)
              .singleElement(as(STRING))
              .startsWith("cluster %s has IPv6 addresses".formatted(name))
              .endsWith("use the backend simulated");
        }
      }
    }
  }

  @Test
  void containers_do_not_support_clock_faults() {
    for (String containers : List.of("kubeadm", "k3s")) {
      assertThat(inapplicable("clock-skew", containers))
          .anySatisfy(
              reason ->
                  assertThat(reason)
                      .startsWith("skew-clock: not applicable to " + containers + ": ")
                      .contains("the clock of their host"))
          .anySatisfy(
              reason ->
                  assertThat(reason)
                      .startsWith("set-clock: not applicable to " + containers + ": ")
                      .contains("would set the clock of its host"))
          .hasSize(2);
    }
    assertThat(inapplicable("clock-skew", "simulated")).isEmpty();
  }

  private static List<String> inapplicable(String scenario, String name) {
    return Backends.standard().all().stream()
        .filter(backend -> backend.name().equals(name))
        .flatMap(
            backend ->
                new RunPrerequisites(ProjectFiles.find(), backend).inapplicable(scenario).stream())
        .toList();
  }

  @Test
  void backend_names_are_unique() {
    assertThat(Backends.standard().all()).extracting(Backend::name).doesNotHaveDuplicates();
    assertThat(Backends.standard().all())
        .filteredOn(backend -> !backend.simulated() && backend.scope().isEmpty())
        .hasSizeGreaterThan(1)
        .allSatisfy(backend -> assertThat(backend.name()).isEqualTo(backend.distribution().name()));
  }

  @Test
  void kind_refuses_topologies_with_several_machines() {
    assertThat(inapplicable("certificate-expiry-single", "kind"))
        .singleElement(as(STRING))
        .startsWith("not on backend kind: cluster single has the machines [cp-1, worker-1]")
        .contains("Next: use --backend kubeadm");
    assertThat(inapplicable("certificate-expiry-kind", "kind")).isEmpty();
    assertThat(inapplicable("certificate-expiry-single", "kubeadm")).isEmpty();
  }

  private static Set<String> keywords() {
    return Stream.concat(
            StepVocabulary.steps().stream()
                .flatMap(step -> withArguments(step.name(), step.parameters())),
            FaultVocabulary.faults().stream()
                .flatMap(fault -> withArguments(fault.name(), fault.parameters())))
        .collect(Collectors.toSet());
  }

  private static Stream<String> withArguments(String name, List<Parameter> parameters) {
    return Stream.concat(
        Stream.of(name), parameters.stream().map(parameter -> name + "." + parameter.name()));
  }

  private static String withoutValue(String keyword) {
    String[] words = keyword.split("\\.", 3);
    return words.length < 3 ? keyword : words[0] + "." + words[1];
  }

  /** Only the fault itself can check a text argument, when it is created. */
  private static void requireValue(String keyword) {
    String[] words = keyword.split("\\.", 3);
    if (words.length == 3 && StepVocabulary.find(words[0]).isPresent()) {
      assertThat(StepVocabulary.find(words[0]).orElseThrow().parameters())
          .anyMatch(each -> each.name().equals(words[1]) && each.choices().contains(words[2]));
    } else if (words.length == 3) {
      FaultDefinition fault = FaultVocabulary.find(words[0]).orElseThrow();
      fault.create().apply(new Arguments(Map.of(words[1], words[2])));
    }
  }
}
