package dev.firedrill.eks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.eks.EksStep.Action;
import dev.firedrill.eks.EksStep.Options;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks.RequestFault;
import dev.firedrill.model.Version;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EksUpgradeTest {
  private static final Version TO = TestCluster.TO;

  @Test
  void the_plan_has_exactly_the_updates_of_the_upgrade() {
    try (TestCluster cluster =
        new TestCluster(TestCluster.SHOP.at(EksValues.minor(35)), Hazards.NONE)) {
      cluster.exchanges.clear();
      List<String> plan =
          cluster.operations().plan(cluster.operations().runbook(TO, Options.DEFAULT));
      assertThat(cluster.changes()).isEmpty();
      List<String> calls = new ArrayList<>();
      cluster.aws.onCall((call, succeeded) -> calls.add("  " + call));
      cluster.upgrade();
      assertThat(calls)
          .filteredOn(call -> call.startsWith("  Update"))
          .hasSize(14)
          .isEqualTo(plan.stream().filter(line -> line.startsWith("  Update")).toList());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "kube-proxy", "search"})
  void a_failed_update_stops_the_upgrade_and_the_next_run_repeats_it(String part) {
    try (TestCluster cluster =
        new TestCluster(TestCluster.SMALL, new Hazards("", "", part, "passing", 200, 0))) {
      assertThatThrownBy(cluster::upgrade)
          .hasMessageContainingAll(part, "observed Failed", "Next:");
      cluster.upgrade();
    }
  }

  @Test
  void a_call_whose_answer_is_lost_starts_one_update() {
    try (TestCluster cluster = new TestCluster(TestCluster.SMALL, Hazards.NONE)) {
      Set<String> seen = new HashSet<>();
      cluster.endpoint.inject(
          operation ->
              !operation.startsWith("kubernetes:") && seen.add(operation)
                  ? RequestFault.DROPPED
                  : RequestFault.NONE);
      cluster.upgrade();
      assertThat(cluster.changes()).filteredOn("/clusters/shop/updates"::equals).hasSize(2);
      assertThat(cluster.aws.eks().listUpdates(it -> it.name("shop")).updateIds()).hasSize(1);
    }
  }

  @Test
  void the_preflight_reports_all_problems_at_once() {
    ClusterFile small = TestCluster.SMALL;
    ClusterFile file =
        new ClusterFile(
            "",
            small.cluster(),
            List.of(TestCluster.SHOP.nodeGroups().get(0).copy(it -> it.amiType("AL2_x86_64"))),
            List.of(),
            small.addOns());
    try (TestCluster cluster =
        new TestCluster(
            file.at(EksValues.minor(32)), new Hazards("general", "", "", "error", 1, 1))) {
      assertThatThrownBy(cluster::upgrade)
          .hasMessageContainingAll(
              "kubelet skew of self-managed node",
              "upgrade insight",
              "free addresses of subnet-0a",
              "free addresses of node group general: expected at least 6",
              "AMI type",
              "version 1.32: the end of standard support",
              "shop/frontend: permits 0 evictions",
              "add-on coredns: not managed");
    }
  }

  @Test
  void the_preflight_accepts_a_healthy_cluster_but_no_downgrade_or_unknown_version() {
    try (TestCluster cluster = new TestCluster(TestCluster.SHOP, Hazards.NONE)) {
      assertThat(cluster.run(Action.PREFLIGHT, TO, Options.DEFAULT)).endsWith("checks passed");
      for (int minor : List.of(35, 99)) {
        assertThatThrownBy(
                () -> cluster.run(Action.PREFLIGHT, EksValues.minor(minor), Options.DEFAULT))
            .hasMessageContaining("target version");
      }
    }
  }

  @Test
  void missing_insights_stop_the_upgrade_unless_the_operator_ignores_them() {
    try (TestCluster cluster =
        new TestCluster(TestCluster.SMALL, new Hazards("", "", "", "missing", 200, 0))) {
      assertThatThrownBy(cluster::upgrade).hasMessageContaining("no insights");
      assertThat(
              cluster.run(
                  Action.PREFLIGHT, TO, new Options(Options.DEFAULT.conflicts(), false, true)))
          .contains("no insights");
    }
  }

  @Test
  void a_budget_protects_pods_on_fargate() {
    try (TestCluster cluster =
        new TestCluster(TestCluster.SMALL, new Hazards("reports", "", "", "passing", 200, 0))) {
      assertThatThrownBy(cluster::upgrade).hasMessageContaining("refuses the eviction");
    }
  }

  @Test
  void the_kubeconfig_of_another_cluster_is_refused() {
    try (TestCluster one = new TestCluster(TestCluster.SMALL, Hazards.NONE);
        TestCluster other = new TestCluster(Hazards.NONE)) {
      assertThatThrownBy(
              new EksCluster("shop", one.aws, other.operations().cluster().kubernetes())::state)
          .hasMessageContaining("expected a kubeconfig for");
    }
  }

  @Test
  void an_add_on_is_never_downgraded_and_the_cni_skips_no_minor_version() {
    List<Version> all = IntStream.rangeClosed(18, 21).mapToObj(EksValues::minor).toList();
    AddOnVersions cni = new AddOnVersions("vpc-cni", all, all.subList(2, 3));
    assertThat(cni.path(all.get(0))).isEqualTo(all.subList(1, 3));
    assertThat(new AddOnVersions("coredns", all, cni.defaults()).path(all.get(0)))
        .isEqualTo(cni.defaults());
    assertThat(cni.path(all.get(3))).isEmpty();
    assertThatThrownBy(() -> cni.path(EksValues.minor(22)))
        .hasMessageContaining("or a newer version");
  }

  @ParameterizedTest
  @CsvSource({
    "m6i.xlarge, AL2023_x86_64_STANDARD",
    "g4ad.xlarge, AL2023_x86_64_STANDARD",
    "c7gn.large, AL2023_ARM_64_STANDARD",
    "g5.xlarge, AL2023_x86_64_NVIDIA",
    "g5g.xlarge, AL2023_ARM_64_NVIDIA",
    "inf2.xlarge, AL2023_x86_64_NEURON"
  })
  void the_image_fits_the_instance_type(String instance, String image) {
    assertThat(ClusterFile.amiType(instance)).hasToString(image);
  }

  @Test
  void a_node_group_with_another_instance_type_is_not_reported_as_created() {
    ClusterFile file = TestCluster.SMALL;
    var other = file.nodeGroups().get(0).copy(it -> it.instanceTypes("c6i.large"));
    try (TestCluster cluster = new TestCluster(file, Hazards.NONE)) {
      assertThatThrownBy(
              () ->
                  cluster.create(
                      new ClusterFile("", file.cluster(), List.of(other), List.of(), List.of())))
          .hasMessageContaining("observed one with [r6i.4xlarge]");
    }
  }

  @Test
  void add_ons_need_the_control_plane_first_and_an_overwrite_is_advice() {
    Options overwrite = new Options(Options.conflicts("overwrite"), false, false);
    try (TestCluster cluster = new TestCluster(TestCluster.SMALL, Hazards.NONE)) {
      assertThatThrownBy(() -> cluster.run(Action.UPGRADE_ADD_ONS, TO, overwrite))
          .hasMessageContaining("upgrade the control plane first; it has 1.36");
      cluster.run(Action.UPGRADE_CONTROL_PLANE, TO, overwrite);
      assertThat(cluster.run(Action.UPGRADE_ADD_ONS, TO, overwrite))
          .contains("EKS reverts your changes");
    }
  }
}
