package dev.firedrill.operations.cluster;

import dev.firedrill.commandline.NetworkProbe;
import dev.firedrill.operations.core.OperationFailed;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The DNS server of a cluster: the name and address of its Service, and the domain in its Corefile.
 */
public record ClusterDns(String service, String address, String domain) {
  private static final int PORT = 53;
  private static final Pattern ZONE = Pattern.compile("(?m)^\\s*kubernetes\\s+([\\w.-]*\\w)");

  /**
   * Reads both from the API.
   *
   * @throws OperationFailed if there is no such Service
   */
  public static ClusterDns of(KubernetesClient client) {
    ConfigMap map = client.configMaps().inNamespace("kube-system").withName("coredns").get();
    Matcher zone = ZONE.matcher(map == null ? "" : map.getData().getOrDefault("Corefile", ""));
    Service service =
        client.services().inNamespace("kube-system").list().getItems().stream()
            .filter(each -> !"None".equals(each.getSpec().getClusterIP()))
            .filter(
                each -> each.getSpec().getPorts().stream().anyMatch(port -> port.getPort() == PORT))
            .findFirst()
            .orElseThrow(
                () ->
                    new OperationFailed(
                        "testing the cluster DNS",
                        "a Service with port 53 in kube-system",
                        "none",
                        "install a DNS server"));
    return new ClusterDns(
        service.getMetadata().getName(),
        service.getSpec().getClusterIP(),
        zone.find() ? zone.group(1) : "cluster.local");
  }

  /** True if the probe can resolve the name of the API server. */
  public boolean answers(NetworkProbe probe) {
    return answers(probe, address, PORT);
  }

  /** The same for one DNS pod. */
  boolean answers(NetworkProbe probe, String server, int port) {
    return probe.resolves(server, port, "kubernetes.default.svc." + domain);
  }
}
