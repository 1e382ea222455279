package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import dev.firedrill.model.Subnet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The connections that NetworkPolicies allow, by the rules of "Network Policies" in the Kubernetes
 * documentation.
 */
final class Connections {
  static final String INGRESS = "Ingress";
  static final String EGRESS = "Egress";

  private final ObjectSet objects;
  private final Map<String, Peer> peers = new LinkedHashMap<>();
  private final Map<String, JsonNode> namespaces = new HashMap<>();
  private final Map<String, List<ApiObject>> isolating = new HashMap<>();

  Connections(ObjectSet objects) {
    this.objects = objects;
    Peer.all(objects).forEach(peer -> peers.put(peer.name(), peer));
  }

  Collection<Peer> peers() {
    return peers.values();
  }

  Peer peer(String name) {
    return peers.get(name);
  }

  /** For peers of another moment; false if one does not exist now. */
  boolean allowsByName(Peer from, Peer to, Peer.Port port) {
    return has(from) && has(to) && allows(peer(from.name()), peer(to.name()), port);
  }

  boolean has(Peer other) {
    return peers.containsKey(other.name());
  }

  boolean allows(Peer from, Peer to, Peer.Port port) {
    return permits(EGRESS, from, to, port) && permits(INGRESS, to, from, port);
  }

  /** The sides that refuse a connection. */
  String refusal(Peer from, Peer to, Peer.Port port) {
    List<String> sides = new ArrayList<>();
    if (!permits(EGRESS, from, to, port)) {
      sides.add(
          "no egress rule in " + policies(EGRESS, from).stream().map(ApiObject::path).toList());
    }
    if (!permits(INGRESS, to, from, port)) {
      sides.add(
          "no ingress rule in " + policies(INGRESS, to).stream().map(ApiObject::path).toList());
    }
    return String.join(" and ", sides) + " allows it";
  }

  boolean permits(String direction, Peer own, Peer other, Peer.Port port) {
    return policies(direction, own).isEmpty()
        || rules(direction, own, port)
            .anyMatch(
                items ->
                    items.isEmpty()
                        || items
                            .valueStream()
                            .anyMatch(item -> selects(item, own.namespace(), other)));
  }

  /**
   * True if a policy for some pods names the other side by its labels. Its author then wants this
   * connection.
   */
  boolean names(String direction, Peer own, Peer other, Peer.Port port) {
    return policies(direction, own).stream()
        .filter(policy -> !policy.spec().path("podSelector").isEmpty())
        .flatMap(policy -> rules(direction, policy, port))
        .flatMap(JsonNode::valueStream)
        .anyMatch(
            item -> !item.path("podSelector").isEmpty() && selects(item, own.namespace(), other));
  }

  private Stream<JsonNode> rules(String direction, Peer own, Peer.Port port) {
    return policies(direction, own).stream().flatMap(policy -> rules(direction, policy, port));
  }

  /** The list of peers of each rule for that port. */
  private static Stream<JsonNode> rules(String direction, ApiObject policy, Peer.Port port) {
    return policy
        .spec()
        .path(direction.toLowerCase(Locale.ROOT))
        .valueStream()
        .filter(
            rule ->
                rule.path("ports").isEmpty()
                    || rule.path("ports").valueStream().anyMatch(each -> covers(each, port)))
        .map(rule -> rule.path(direction.equals(INGRESS) ? "from" : "to"));
  }

  private static boolean covers(JsonNode rule, Peer.Port port) {
    return rule.path("protocol").asText("TCP").equals(port.protocol())
        && (!rule.hasNonNull("port")
            || port.is(rule.path("port"))
            || rule.path("port").asInt() <= port.number()
                && port.number() <= rule.path("endPort").asInt());
  }

  boolean selects(JsonNode item, String namespace, Peer peer) {
    JsonNode block = item.path("ipBlock");
    if (block.isObject()) {
      return peer.address().isEmpty()
          || contains(block.path("cidr"), peer)
              && block.path("except").valueStream().noneMatch(range -> contains(range, peer));
    }
    return !peer.namespace().isEmpty()
        && Labels.match(peer.labels(), item.path("podSelector"))
        && (item.hasNonNull("namespaceSelector")
            ? Labels.match(
                namespaces.computeIfAbsent(peer.namespace(), objects::labelsOf),
                item.path("namespaceSelector"))
            : namespace.equals(peer.namespace()));
  }

  private static boolean contains(JsonNode range, Peer peer) {
    return Subnet.around(range.asText()).contains(peer.address());
  }

  List<ApiObject> policies(String direction, Peer peer) {
    return isolating.computeIfAbsent(
        direction + peer.name(),
        any ->
            objects
                .of("NetworkPolicy")
                .filter(
                    policy ->
                        selects(policy.spec(), policy.namespace(), peer)
                            && types(policy).contains(direction))
                .toList());
  }

  private static List<String> types(ApiObject policy) {
    List<String> written = ObjectSet.texts(policy.spec().path("policyTypes"));
    return !written.isEmpty()
        ? written
        : policy.spec().path("egress").isEmpty() ? List.of(INGRESS) : List.of(INGRESS, EGRESS);
  }
}
