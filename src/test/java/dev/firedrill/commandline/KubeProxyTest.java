package dev.firedrill.commandline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.firedrill.ports.CommandResult;
import java.time.Duration;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KubeProxyTest {

  @ParameterizedTest
  @CsvSource({"0,0", "37,37", "1.234567e+06,1234567"})
  void the_count_is_parsed_in_the_prometheus_format(String written, long count) {
    assertThat(read(0, KubeProxy.ENDPOINT_CHANGES + " " + written + "\n")).hasValue(count);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "kubeproxy_sync_proxy_rules_endpoint_changes_pending 3",
        "kubeproxy_sync_proxy_rules_endpoint_changes_total NaN or so",
        "kubeproxy_sync_proxy_rules_endpoint_changes_total many"
      })
  void other_output_contains_no_count(String printed) {
    assertThat(read(0, printed)).isEmpty();
  }

  @Test
  void the_output_of_a_failed_command_contains_no_count() {
    assertThat(read(1, KubeProxy.ENDPOINT_CHANGES + " 3\n")).isEmpty();
  }

  private static OptionalLong read(int exitCode, String stdout) {
    return KubeProxy.endpointChanges(new CommandResult(exitCode, stdout, "", Duration.ZERO));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"\" | 127.0.0.1:10249",
        "0.0.0.0 | 127.0.0.1:10249",
        "0.0.0.0:10349 | 127.0.0.1:10349",
        "\"[::1]:9000\" | [::1]:9000",
        "$(reboot) | 127.0.0.1:10249"
      })
  void the_address_of_the_metrics_is_that_of_the_configuration(String bound, String metrics) {
    assertThat(KubeProxy.metrics("10.0.0.1", "metricsBindAddress: " + bound + "\nmode: ipvs\n"))
        .isEqualTo(metrics);
  }
}
