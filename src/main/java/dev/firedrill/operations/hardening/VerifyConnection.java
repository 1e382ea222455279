package dev.firedrill.operations.hardening;

import dev.firedrill.commandline.NetworkProbe;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.cluster.ClusterDns;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Connects from a pod of a workload to a Service, both written as namespace/name. An allowed
 * connection also needs DNS. A refusal counts only if the node of the target reaches it.
 */
public record VerifyConnection(String client, String service, int port, boolean refused)
    implements Operation {
  @Override
  public List<String> changes() {
    return List.of();
  }

  @Override
  public String run(OperationContext context) {

    KubernetesClient api = context.cluster().kubernetes().client();
    ObjectSet objects =
        context.await(
            new Condition<ObjectSet>(
                "ready",
                "the workload %s and the Service %s".formatted(client, service),
                () -> {
                  ObjectSet now = ObjectSet.read(api);
                  return source(now).isPresent() && target(now).isPresent()
                      ? new Poll.Done<>(now)
                      : new Poll.Pending<>(
                          source(now).isEmpty()
                              ? "no ready pod of the workload"
                              : "no such Service with an address, this port and a ready pod");
                },
                "write both as namespace/name"),
            Duration.ofMinutes(1));
    NetworkProbe probe = probe(context, source(objects).orElseThrow());
    String address = found(objects).orElseThrow().spec().path("clusterIP").asText();
    ApiObject pod = target(objects).orElseThrow();
    ClusterDns dns = ClusterDns.of(api);
    return Proof.await(
        context,
        "the connection from %s to %s:%d".formatted(client, service, port),
        refused ? "refused" : "allowed",
        () -> {
          if (probe.connects(address, port)) {
            return refused || dns.answers(probe)
                ? "allowed"
                : "a connection by address, but the pod cannot resolve names";
          }
          return new NetworkProbe(shell(context, pod), List.of()).connects(address, port)
              ? "refused"
              : "a Service that does not even answer the node of its pod";
        },
        refused
            ? "deny it, and check that an engine enforces the policies"
            : "allow the egress of the client, the ingress of the target, and port 53 to kube-system");
  }

  private Optional<ApiObject> source(ObjectSet objects) {
    return objects.workloads().stream()
        .filter(each -> each.object().path().equals(client))
        .flatMap(each -> ready(objects).filter(each::owns))
        .findFirst();
  }

  private Optional<ApiObject> found(ObjectSet objects) {
    return objects
        .of("Service")
        .filter(
            each ->
                each.path().equals(service)
                    && !each.spec().path("clusterIP").asText("None").equals("None")
                    && each.spec()
                        .path("ports")
                        .valueStream()
                        .anyMatch(one -> one.path("port").asInt() == port))
        .findFirst();
  }

  private Optional<ApiObject> target(ObjectSet objects) {
    return found(objects)
        .flatMap(
            each ->
                ready(objects)
                    .filter(
                        pod ->
                            pod.namespace().equals(each.namespace())
                                && each.spec()
                                    .path("selector")
                                    .propertyStream()
                                    .allMatch(
                                        label ->
                                            pod.label(label.getKey())
                                                .equals(label.getValue().asText())))
                    .findFirst());
  }

  static Stream<ApiObject> ready(ObjectSet objects) {
    return objects
        .of("Pod")
        .filter(
            pod ->
                !pod.metadata().has("deletionTimestamp")
                    && pod.status().at("/containerStatuses/0/ready").asBoolean());
  }

  static NetworkProbe probe(OperationContext context, ApiObject pod) {
    return NetworkProbe.inPod(shell(context, pod), pod.uid());
  }

  private static NodeShell shell(OperationContext context, ApiObject pod) {
    return context.shell(new NodeName(pod.spec().path("nodeName").asText()));
  }
}
