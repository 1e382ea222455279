package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.NetworkProbe;
import dev.firedrill.operations.core.OperationFailed;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The DNS server of a cluster: the address of its Service, and the domain in its Corefile. */
public record ClusterDns(String address, String domain) {
  private static final Pattern ZONE = Pattern.compile("(?m)^\\s*kubernetes\\s+([\\w.-]*\\w)");

  /**
   * Reads both from the API.
   *
   * @throws OperationFailed if there is no such Service
   */
  public static ClusterDns of(KubernetesClient client) {
    ConfigMap map = client.configMaps().inNamespace("kube-system").withName("coredns").get();
    Matcher zone = ZONE.matcher(map == null ? "" : map.getData().getOrDefault("Corefile", ""));
    String address =
        client.services().inNamespace("kube-system").list().getItems().stream()
            .map(Service::getSpec)
            .filter(
                spec ->
                    !"None".equals(spec.getClusterIP())
                        && spec.getPorts().stream().anyMatch(port -> port.getPort() == 53))
            .map(spec -> spec.getClusterIP())
            .findFirst()
            .orElseThrow(
                () ->
                    new OperationFailed(
                        "testing the cluster DNS",
                        "a Service with port 53 in kube-system",
                        "none",
                        "install a DNS server"));
    return new ClusterDns(address, zone.find() ? zone.group(1) : "cluster.local");
  }

  /** True if the probe can resolve the name of the API server. */
  public boolean answers(NetworkProbe probe) {
    return probe.resolves(address, "kubernetes.default.svc." + domain);
  }
}
