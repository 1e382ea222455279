package dev.firedrill.rehearse.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.review.ApiObject;
import org.junit.jupiter.api.Test;

class RedactionTest {

  private static ApiObject redacted(String json) {
    ApiObject object = new ApiObject((ObjectNode) ServedKinds.parse(json.replace('\'', '"')));
    Redaction.apply(object);
    return object;
  }

  @Test
  void a_secret_keeps_its_keys_and_loses_their_values() {
    ApiObject secret =
        redacted(
            "{'kind':'Secret','data':{'tls.key':'c2VjcmV0','.dockerconfigjson':'c2VjcmV0'},"
                + "'metadata':{'annotations':{'kubectl.kubernetes.io/last-applied-configuration':"
                + "'secret','mine':'kept'}}}");
    assertThat(secret.json().toString())
        .contains("tls.key", "kept", "e30=")
        .doesNotContain("c2VjcmV0", "last-applied");
  }

  @Test
  void environment_variables_lose_their_values_wherever_containers_are() {
    ApiObject revision =
        redacted(
            "{'kind':'ControllerRevision','data':{'spec':{'template':{'spec':{'containers':"
                + "[{'name':'a','env':[{'name':'KEY','value':'secret'},"
                + "{'name':'REF','valueFrom':{'secretKeyRef':{'name':'s','key':'k'}}}]}]}}}}}");
    assertThat(revision.json().toString())
        .contains("KEY", "secretKeyRef")
        .doesNotContain("\"secret\"");
  }

  @Test
  void other_objects_stay_as_they_are() {
    String json = "{\"kind\":\"Service\",\"spec\":{\"clusterIP\":\"10.96.0.10\"}}";
    assertThat(redacted(json).json().toString()).isEqualTo(json);
  }

  @Test
  void copies_in_annotations_of_other_tools_are_removed() {
    ApiObject secret =
        redacted(
            "{'kind':'Secret','metadata':{'annotations':{'mine':'kept',"
                + "'kapp.k14s.io/original':'{\\'stringData\\':{\\'a\\':\\'secret\\'}}',"
                + "'objectset.rio.cattle.io/applied':'H4sIAAAA'}}}");
    assertThat(secret.metadata().path("annotations").toString()).isEqualTo("{\"mine\":\"kept\"}");
  }
}
