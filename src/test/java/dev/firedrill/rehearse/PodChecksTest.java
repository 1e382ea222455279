package dev.firedrill.rehearse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.rehearse.objects.OtherSchedulers;
import dev.firedrill.rehearse.objects.TestObjects;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodChecksTest {

  private static final String POD = "{'kind':'Pod','metadata':{'name':'web-1','namespace':'shop'}}";
  private static final String SECRET =
      "{'kind':'Secret','metadata':{'name':'%s','namespace':'shop'}}";

  private static String deployment(String pod) {
    return "{'kind':'Deployment','metadata':{'name':'web','namespace':'shop'},'spec':{'template':{'spec':{%s}}}}"
        .formatted(pod);
  }

  private static List<Finding> found(String... objects) {
    Findings findings = new Findings();
    new PodChecks(TestObjects.of(objects), findings).check();
    return findings.all();
  }

  @Test
  void a_missing_secret_is_a_blocker_and_an_optional_one_is_none() {
    String needs = deployment("'containers':[{'envFrom':[{'secretRef':{'name':'login'%s}}]}]");
    assertThat(found(POD, SECRET.formatted("other"), needs.formatted("")))
        .extracting(Finding::severity, Finding::object)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(Severity.BLOCKER, "Deployment shop/web"));
    assertThat(found(POD, SECRET.formatted("login"), needs.formatted(""))).isEmpty();
    assertThat(found(POD, SECRET.formatted("other"), needs.formatted(",'optional':true")))
        .isEmpty();
  }

  @Test
  void objects_of_a_kind_that_the_input_lacks_are_one_note() {
    assertThat(found(POD, deployment("'volumes':[{'configMap':{'name':'settings'}}]")))
        .extracting(Finding::severity, Finding::object)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(Severity.NOTE, "Objects of kind ConfigMap"));
  }

  @Test
  void pods_that_need_longer_than_a_drain_are_a_warning() {
    assertThat(found(deployment("'terminationGracePeriodSeconds':300"))).isEmpty();
    assertThat(found(deployment("'terminationGracePeriodSeconds':21600")))
        .extracting(Finding::problem)
        .containsExactly(
            "its pods may need 6 h to end, but a drain in the runbook waits for at most 5 min");
  }

  @Test
  void a_running_job_without_another_attempt_is_a_warning() {
    String job =
        "{'kind':'Job','metadata':{'name':'report','namespace':'shop'},'spec':{'backoffLimit':%d,"
            + "'template':{'spec':{'restartPolicy':'Never'}}},'status':{'active':1}}";
    assertThat(found(job.formatted(0)))
        .extracting(Finding::severity)
        .containsExactly(Severity.WARNING);
    assertThat(found(job.formatted(2))).isEmpty();
  }

  @Test
  void pods_of_another_scheduler_are_placed_by_the_one_of_kubernetes() {
    OtherSchedulers replaced =
        OtherSchedulers.replacedIn(TestObjects.of(deployment("'schedulerName':'stork'")));
    assertThat(replaced.names()).containsExactly("stork");
    assertThat(replaced.cluster().objects().get(0).json().findValues("schedulerName")).isEmpty();
  }

  @Test
  void a_missing_key_is_a_blocker() {
    String secret =
        "{'kind':'Secret','metadata':{'name':'login','namespace':'shop'},'data':{'a':''}}";
    for (String pod :
        List.of(
            "'containers':[{'env':[{'valueFrom':{'secretKeyRef':{'name':'login','key':'%s'}}}]}]",
            "'volumes':[{'secret':{'secretName':'login','items':[{'key':'%s'}]}}]")) {
      assertThat(found(POD, secret, deployment(pod.formatted("a")))).isEmpty();
      assertThat(found(POD, secret, deployment(pod.formatted("b"))))
          .extracting(Finding::severity)
          .containsExactly(Severity.BLOCKER);
    }
  }

  @Test
  void manifests_get_a_note_for_each_missing_object() {
    String needs =
        deployment("'volumes':[{'secret':{'secretName':'one'}},{'secret':{'secretName':'two'}}]");
    assertThat(found(needs).toString()).contains("shop/one", "shop/two");
    assertThat(found(needs, SECRET.formatted("other")).toString()).contains("shop/one", "shop/two");
  }
}
