package dev.firedrill.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.model.Version;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.TestObjects;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.release.Api;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;

class StaticChecksTest {

  private static final Api REMOVED =
      new Api("networking.k8s.io/v1beta1", "ServiceCIDR", "networking.k8s.io/v1", null);

  private static List<Finding> found(String... objects) {
    return found(List.of(), objects);
  }

  private static List<Finding> found(List<Unread> unread, String... objects) {
    Findings findings = new Findings();
    ClusterObjects cluster = new ClusterObjects(TestObjects.of(objects).objects(), unread);
    new StaticChecks(cluster, Version.parse("v1.37.3"), List.of(REMOVED), findings).check();
    return findings.all();
  }

  @Test
  void a_pod_without_controller_is_lost_by_a_drain() {
    assertThat(found("{'kind':'Pod','metadata':{'name':'lonely','namespace':'shop'}}"))
        .extracting(Finding::object)
        .containsExactly("Pod shop/lonely");
    assertThat(
            found(
                "{'kind':'Pod','metadata':{'name':'a','ownerReferences':[{'controller':true}]}}",
                "{'kind':'Pod','metadata':{'name':'b','annotations':"
                    + "{'kubernetes.io/config.mirror':'x'}}}",
                "{'kind':'Pod','metadata':{'name':'c'},'status':{'phase':'Succeeded'}}"))
        .isEmpty();
  }

  @Test
  void pods_with_emptydir_volumes_are_one_note() {
    String pod =
        "{'kind':'Pod','metadata':{'name':'%s','namespace':'shop','ownerReferences':[{"
            + "'apiVersion':'apps/v1','kind':'%s','name':'x','controller':true}]},"
            + "'spec':{'volumes':[{'name':'tmp','emptyDir':{}}]}}";
    assertThat(
            found(
                pod.formatted("b", "ReplicaSet"),
                pod.formatted("a", "StatefulSet"),
                pod.formatted("c", "DaemonSet")))
        .extracting(Finding::severity, Finding::problem)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(
                Severity.NOTE, "a drain deletes the data in these volumes: shop/a, shop/b"));
  }

  @Test
  void the_pods_of_an_operator_are_noted_once() {
    String pod =
        "{'kind':'Pod','metadata':{'name':'%s','namespace':'shop','ownerReferences':[{"
            + "'apiVersion':'example.com/v1','kind':'Database','name':'main','controller':true}]}}";
    assertThat(found(pod.formatted("main-0"), pod.formatted("main-1")))
        .extracting(Finding::severity, Finding::object)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(Severity.NOTE, "Database shop/main"));
  }

  @Test
  void a_stored_version_without_definition_is_a_blocker() {
    String definition =
        "{'kind':'CustomResourceDefinition','metadata':{'name':'databases.example.com'},"
            + "'spec':{'versions':[{'name':'v1'}]},'status':{'storedVersions':['%s','v1']}}";
    assertThat(found(definition.formatted("v1alpha1")))
        .extracting(Finding::severity)
        .containsExactly(Severity.BLOCKER);
    assertThat(found(definition.formatted("v1"))).isEmpty();
  }

  @Test
  void a_client_that_writes_through_a_removed_api_is_named() {
    String range =
        "{'kind':'ServiceCIDR','metadata':{'name':'partners','managedFields':"
            + "[{'manager':'%s','apiVersion':'networking.k8s.io/%s'}]}}";
    assertThat(found(range.formatted("helm", "v1beta1")))
        .extracting(Finding::cure)
        .containsExactly("write it as networking.k8s.io/v1");
    assertThat(found(range.formatted("helm", "v1"), range.formatted("kube-apiserver", "v1beta1")))
        .isEmpty();
  }

  @Test
  void what_the_api_server_cannot_read_is_a_blocker_and_what_the_account_must_not_read_is_none() {
    String reason = "request to convert CR from an invalid group/version: example.com/v1alpha1";
    assertThat(
            found(
                List.of(
                    new Unread("gadgets", reason, Unread.Cause.OBJECTS_UNREADABLE),
                    new Unread("metrics.k8s.io/v1", "no answer", Unread.Cause.API_UNAVAILABLE),
                    new Unread("secrets", "forbidden", Unread.Cause.FORBIDDEN))))
        .extracting(Finding::severity)
        .containsExactly(Severity.BLOCKER, Severity.WARNING);
  }

  @Test
  void the_worst_form_of_a_problem_is_kept() {
    Findings findings = new Findings();
    findings.add(new Finding(Severity.WARNING, "Deployment a", "1 of 2", "node a", "add a node"));
    findings.add(new Finding(Severity.BLOCKER, "Deployment a", "0 of 2", "node b", "add a node"));
    assertThat(findings.all()).extracting(Finding::problem).containsExactly("0 of 2");
  }

  @Test
  void a_workload_whose_pods_were_all_away_at_once_is_a_warning() {
    Findings findings = new Findings();
    findings.interrupted(new Workload("Deployment shop/one", 1, 1, 0, 9));
    findings.interrupted(new Workload("Deployment shop/spread", 3, 3, 2, 9));
    assertThat(findings.all()).isEmpty();
    findings.interrupted(new Workload("Deployment shop/together", 3, 3, 0, 9));
    assertThat(findings.all()).extracting(Finding::severity).containsExactly(Severity.WARNING);
  }
}
