package dev.firedrill.operations.hardening;

import dev.firedrill.commandline.NetworkProbe;
import dev.firedrill.operations.cluster.ClusterDns;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Checks the pod network between every pair of nodes, and a Service and DNS from each node. */
public record VerifyNetwork() implements Operation {
  private static final String NAMESPACE = "firedrill-network";
  private static final String PROBES =
      """
      ---
      {apiVersion: v1, kind: Namespace, metadata: {name: firedrill-network}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: probe, namespace: firedrill-network}
      spec: {selector: {app: probe}, ports: [{port: 8080}]}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: probe, namespace: firedrill-network}
      spec:
        selector: {matchLabels: {app: probe}}
        template:
          metadata: {labels: {app: probe}}
          spec:
            tolerations: [{operator: Exists}]
            containers: [{name: probe, image: "firedrill.dev/workload:1", args: [serve, --lame-duck=0s]}]
      """;

  @Override
  public List<String> changes() {
    return List.of("a temporary pod runs on each node");
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    apply(client, PROBES);
    try {
      int nodes = context.cluster().topology().nodes().size();
      List<ApiObject> pods =
          context.await(
              new Condition<List<ApiObject>>(
                  "ready on %d nodes".formatted(nodes),
                  "the pods in " + NAMESPACE,
                  () -> {
                    List<ApiObject> ready =
                        VerifyConnection.ready(ObjectSet.read(client))
                            .filter(pod -> pod.namespace().equals(NAMESPACE))
                            .toList();
                    return ready.size() == nodes
                        ? new Poll.Done<>(ready)
                        : new Poll.Pending<>(
                            "ready on " + ready.stream().map(VerifyNetwork::node).toList());
                  }),
              Duration.ofMinutes(2));
      String service =
          client
              .services()
              .inNamespace(NAMESPACE)
              .withName("probe")
              .require()
              .getSpec()
              .getClusterIP();
      ClusterDns dns = ClusterDns.of(client);
      return Proof.await(
          context,
          "the broken paths between %d nodes".formatted(nodes),
          "[]",
          () ->
              pods.stream()
                  .flatMap(
                      from ->
                          broken(VerifyConnection.probe(context, from), pods, service, dns).stream()
                              .map(to -> node(from) + " to " + to))
                  .toList()
                  .toString(),
          "check the CNI plugin, kube-proxy and the firewall on these nodes");
    } finally {
      client.apps().daemonSets().inNamespace(NAMESPACE).withName("probe").delete();
    }
  }

  private static List<String> broken(
      NetworkProbe probe, List<ApiObject> pods, String service, ClusterDns dns) {
    List<String> broken =
        new ArrayList<>(
            pods.stream()
                .filter(to -> !probe.connects(to.status().path("podIP").asText(), 8080))
                .map(VerifyNetwork::node)
                .toList());
    if (!probe.connects(service, 8080)) {
      broken.add("a Service");
    }
    if (!dns.answers(probe)) {
      broken.add("DNS");
    }
    return broken;
  }

  private static String node(ApiObject pod) {
    return pod.spec().path("nodeName").asText();
  }

  static void apply(KubernetesClient client, String manifests) {
    client
        .load(new ByteArrayInputStream(manifests.getBytes(StandardCharsets.UTF_8)))
        .serverSideApply();
  }
}
