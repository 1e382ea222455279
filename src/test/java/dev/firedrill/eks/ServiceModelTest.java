package dev.firedrill.eks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.firedrill.eks.EksStep.Action;
import dev.firedrill.eks.EksStep.Options;
import dev.firedrill.eks.simulated.Hazards;
import dev.firedrill.eks.simulated.SimulatedEks.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.protocol.MarshallingType;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.services.eks.EksClient;

/**
 * Holds the responses of the simulated endpoint against the service model in the classes of the
 * SDK.
 */
class ServiceModelTest {
  private static final String MODEL = "software.amazon.awssdk.services.eks.model.";

  @Test
  void operations_fields_types_enums_and_errors_are_those_of_the_model() throws Exception {
    List<Exchange> all = new ArrayList<>();
    for (Hazards hazards :
        List.of(
            Hazards.NONE,
            new Hazards("general", "coredns", "", "error", 200, 0),
            new Hazards("", "", "general", "warning", 200, 0),
            new Hazards("", "", "shop", "passing", 200, 0),
            new Hazards("", "", "", "passing", 1, 0))) {
      try (TestCluster cluster = new TestCluster(TestCluster.SHOP, hazards)) {
        for (Action action : Action.values()) {
          catchThrowable(
              () ->
                  cluster.run(
                      action,
                      TestCluster.TO,
                      new Options(Options.conflicts("none"), false, false)));
        }
        EksClient eks = cluster.aws.eks();
        eks.listClusters();
        eks.listFargateProfiles(it -> it.clusterName("shop"));
        eks.updateNodegroupVersion(it -> it.clusterName("shop").nodegroupName("search"));
        assertThatThrownBy(
                () ->
                    eks.updateNodegroupVersion(
                        it -> it.clusterName("shop").nodegroupName("search")))
            .hasMessageContaining("in progress");
        assertThatThrownBy(() -> eks.createCluster(TestCluster.SHOP.cluster()))
            .hasMessageContaining("already exists");
        all.addAll(cluster.exchanges);
        assertThatThrownBy(() -> eks.deleteCluster(it -> it.name("shop")))
            .hasMessageContaining("not simulated");
      }
    }
    all.removeIf(each -> each.operation().contains(":"));
    assertThat(all.stream().map(Exchange::operation).distinct()).hasSize(20);
    for (Exchange each : Set.copyOf(all)) {
      check(each);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"state\": \"Failed\"}",
        "{\"id\": 1}",
        "{\"errors\": [{\"errorCode\": \"Eviction\"}]}"
      })
  void a_response_outside_of_the_model_is_caught(String update) {
    assertThatThrownBy(
            () -> check(new Exchange("DescribeUpdate", "", "", "{\"update\": " + update + "}")))
        .isInstanceOf(AssertionError.class);
  }

  private static void check(Exchange exchange) throws Exception {
    String operation = exchange.operation();
    if (exchange.error().isEmpty()) {
      structure(
          new ObjectMapper().readTree(exchange.response()),
          (SdkPojo)
              Class.forName(MODEL + operation + "Response").getMethod("builder").invoke(null));
    } else {
      assertThat(
              EksClient.class
                  .getMethod(
                      Character.toLowerCase(operation.charAt(0)) + operation.substring(1),
                      Class.forName(MODEL + operation + "Request"))
                  .getExceptionTypes())
          .as(operation)
          .contains(Class.forName(MODEL + exchange.error()));
    }
  }

  private static void structure(JsonNode json, SdkPojo builder) {
    assertThat(json.isObject()).as(json.toString()).isTrue();
    for (var entry : json.properties()) {
      assertThat(builder.sdkFieldNameToField()).containsKey(entry.getKey());
      value(entry.getValue(), builder.sdkFieldNameToField().get(entry.getKey()));
      Stream.of(builder.getClass().getEnclosingClass().getMethods())
          .filter(
              getter -> getter.getName().equals(entry.getKey()) && getter.getReturnType().isEnum())
          .forEach(
              getter ->
                  assertThat(
                          Stream.of(getter.getReturnType().getEnumConstants())
                              .map(Object::toString))
                      .contains(entry.getValue().asText()));
    }
  }

  private static void value(JsonNode json, SdkField<?> field) {
    Object type = field.marshallingType();
    if (type == MarshallingType.SDK_POJO) {
      structure(json, field.constructor().get());
    } else if (type == MarshallingType.LIST && json.isArray()) {
      json.forEach(item -> value(item, field.getTrait(ListTrait.class).memberFieldInfo()));
    } else {
      boolean number = type == MarshallingType.INTEGER || type == MarshallingType.INSTANT;
      assertThat(
              json.isTextual() && type == MarshallingType.STRING
                  || json.isBoolean() && type == MarshallingType.BOOLEAN
                  || json.isNumber() && number)
          .as("%s: %s", field.locationName(), json)
          .isTrue();
    }
  }
}
