package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.model.Subnet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One end of connections.
 *
 * @param namespace empty if policies cannot select it: the API server, the outside, pods on the
 *     network of their node
 * @param address for {@code ipBlock}; empty if it is unknown, so that every block counts
 */
record Peer(String name, String namespace, JsonNode labels, String address, List<Port> ports) {
  static final String OUTSIDE = "outside";
  static final String API = "API server";

  /** A port on which a peer listens. Its name can be empty. */
  record Port(int number, String protocol, String name) {
    static Port of(int number, JsonNode port, String name) {
      return new Port(number, port.path("protocol").asText("TCP"), name);
    }

    /** True if a port of a Service leads here. */
    boolean serves(JsonNode service) {
      return protocol.equals(service.path("protocol").asText("TCP")) && is(target(service));
    }

    boolean is(JsonNode value) {
      return value.isNumber() ? value.asInt() == number : value.asText().equals(name);
    }

    @Override
    public String toString() {
      return number + (protocol.equals("TCP") ? "" : "/" + protocol);
    }
  }

  private static JsonNode target(JsonNode port) {
    return port.path(port.hasNonNull("targetPort") ? "targetPort" : "port");
  }

  boolean isDns() {
    return namespace.equals("kube-system") && labels.path("k8s-app").asText().equals("kube-dns");
  }

  static boolean isBehind(PodOwner workload, ApiObject service) {
    JsonNode selector = service.spec().path("selector");
    return service.namespace().equals(workload.namespace())
        && !selector.isEmpty()
        && Labels.contain(workload.labels(), selector);
  }

  /** The workloads, the DNS server, the API server and the outside. */
  static List<Peer> all(ObjectSet objects) {
    String pods =
        objects
            .of("Node")
            .map(node -> node.spec().path("podCIDR").asText())
            .filter(range -> !range.isEmpty())
            .map(range -> Subnet.around(range).address(2))
            .findFirst()
            .orElse("10.244.0.2");
    List<Peer> all = new ArrayList<>();
    for (PodOwner workload : objects.workloads()) {
      boolean onNode = workload.pod().path("hostNetwork").asBoolean();
      all.add(
          new Peer(
              workload.title(),
              onNode ? "" : workload.namespace(),
              workload.labels(),
              onNode ? "" : pods,
              ports(workload, objects)));
    }
    ObjectNode none = ApiObject.parse("{}").json();
    if (all.stream().noneMatch(Peer::isDns)) {
      all.add(
          new Peer(
              "DNS",
              "kube-system",
              none.deepCopy().put("k8s-app", "kube-dns"),
              pods,
              List.of(new Port(53, "UDP", "dns"), new Port(53, "TCP", "dns-tcp"))));
    }
    JsonNode api =
        objects.find("EndpointSlice", "default", "kubernetes").map(ApiObject::json).orElse(none);
    all.add(
        new Peer(
            API,
            "",
            none,
            api.at("/endpoints/0/addresses/0").asText(),
            List.of(new Port(api.at("/ports/0/port").asInt(6443), "TCP", ""))));
    all.add(new Peer(OUTSIDE, "", none, "", List.of(new Port(443, "TCP", ""))));
    return all;
  }

  private static List<Port> ports(PodOwner workload, ObjectSet objects) {
    Map<String, Port> ports = new LinkedHashMap<>();
    Stream.concat(
            workload.containers().stream()
                .flatMap(each -> each.path("ports").valueStream())
                .map(
                    port ->
                        Port.of(
                            port.path("containerPort").asInt(), port, port.path("name").asText())),
            objects
                .of("Service")
                .filter(service -> isBehind(workload, service))
                .flatMap(service -> service.spec().path("ports").valueStream())
                .filter(port -> target(port).isNumber())
                .map(port -> Port.of(target(port).asInt(), port, "")))
        .forEach(port -> ports.putIfAbsent(port.toString(), port));
    return List.copyOf(ports.values());
  }
}
