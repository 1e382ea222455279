package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.BLOCKER;
import static dev.firedrill.review.Finding.Severity.NOTE;
import static dev.firedrill.review.Finding.Severity.WARNING;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reviews the NetworkPolicies of a cluster, and compares them with earlier ones. */
public final class NetworkReview {
  static final String TOPIC = "network policies";
  private final ObjectSet objects;
  private final Connections now;
  private final List<NeededConnections.Need> needs;

  /** Reviews nothing yet. */
  public NetworkReview(ObjectSet objects) {
    this.objects = objects;
    this.now = new Connections(objects);
    this.needs = NeededConnections.in(objects, now);
  }

  /** The ports that one peer could reach on another before a change, and can reach after it. */
  public record Link(String from, String to, List<String> before, List<String> after) {}

  /** All pairs with a connection at one of the two moments. */
  public List<Link> links(NetworkReview earlier) {
    List<Link> links = new ArrayList<>();
    for (Peer from : now.peers()) {
      for (Peer to : now.peers()) {
        List<String> before =
            to.ports().stream()
                .filter(port -> earlier.now.allowsByName(from, to, port))
                .map(Object::toString)
                .toList();
        List<String> after =
            to.ports().stream()
                .filter(port -> now.allows(from, to, port))
                .map(Object::toString)
                .toList();
        if (from != to
            && !(from.namespace() + to.namespace()).isEmpty()
            && before.size() + after.size() > 0) {
          links.add(new Link(from.name(), to.name(), before, after));
        }
      }
    }
    return links;
  }

  /** Adds the allowed connections, and those that are needed and refused. */
  public void audit(Review review) {
    problems(review);
    Review.Sheet table = review.table("Allowed connections", "To", "From");
    for (Peer to : now.peers()) {
      to.ports()
          .forEach(
              port ->
                  table.row(
                      to.name() + ", port " + port,
                      names(to, sources(to, from -> now.allows(from, to, port)))));
    }
    Set<String> open = new TreeSet<>();
    now.peers().stream()
        .filter(
            peer ->
                !peer.namespace().matches("|kube-system")
                    && now.policies(Connections.INGRESS, peer).isEmpty())
        .forEach(peer -> open.add(peer.namespace()));
    open.forEach(
        namespace ->
            review.add(
                NOTE,
                "Namespace " + namespace,
                "has pods that accept every connection",
                TOPIC,
                "deny all connections by default, then allow those that are needed"));
  }

  /** Adds the connections that differ, and the problems that are new. */
  public void compare(NetworkReview earlier, Review review) {
    Review known = new Review();
    Review found = new Review();
    earlier.problems(known);
    problems(found);
    Set<String> old = known.findings().stream().map(Finding::key).collect(Collectors.toSet());
    found.findings().stream()
        .filter(each -> !old.contains(each.key()))
        .forEach(review.findings()::add);
    Review.Sheet table =
        review.table("Changes of connections", "To", "Now allowed from", "Cut from", "Opened for");
    for (Peer to : now.peers()) {
      for (Peer.Port port : to.ports()) {
        List<Peer> cut =
            sources(
                to,
                from -> earlier.now.allowsByName(from, to, port) && !now.allows(from, to, port));
        List<Peer> opened =
            sources(
                to,
                from ->
                    earlier.now.has(from)
                        && earlier.now.has(to)
                        && !earlier.now.allowsByName(from, to, port)
                        && now.allows(from, to, port));
        if (cut.size() + opened.size() > 0) {
          table.row(
              to.name() + ", port " + port,
              names(to, sources(to, from -> now.allows(from, to, port))),
              cut.isEmpty() ? "" : names(to, cut),
              opened.isEmpty() ? "" : names(to, opened));
        }
        cut.stream()
            .filter(
                from ->
                    earlier.isNamed(
                            earlier.now.peer(from.name()), earlier.now.peer(to.name()), port)
                        && !isNamed(from, to, port)
                        && !isNeeded(from, to))
            .forEach(
                from ->
                    refused(
                        WARNING,
                        new NeededConnections.Need(
                            from, to, List.of(port), "a policy named this connection before"),
                        review));
        if (to.name().equals(Peer.OUTSIDE) && !cut.isEmpty()) {
          review.add(
              NOTE,
              ObjectSet.some(cut.stream().map(Peer::name).toList()),
              "can no longer reach addresses outside the cluster",
              TOPIC,
              "add an ipBlock for those that need it");
        }
        if (!opened.isEmpty()
            && opened.stream().anyMatch(from -> !isNamed(from, to, port) && !isNeeded(from, to))
            && !to.isDns()) {
          review.add(
              NOTE,
              to.name(),
              "port %s is now also open for %s"
                  .formatted(port, ObjectSet.some(opened.stream().map(Peer::name).toList())),
              TOPIC,
              "check that this is intended");
        }
      }
    }
  }

  private List<Peer> sources(Peer to, Predicate<Peer> test) {
    return now.peers().stream()
        .filter(from -> from != to && !(from.namespace() + to.namespace()).isEmpty())
        .filter(test)
        .toList();
  }

  private String names(Peer to, List<Peer> peers) {
    List<String> others =
        sources(to, from -> !peers.contains(from)).stream().map(Peer::name).toList();
    if (others.size() < peers.size() && (others.isEmpty() || peers.size() > 4)) {
      return others.isEmpty() ? "all" : "all except " + String.join(", ", others);
    }
    return peers.isEmpty()
        ? "none"
        : peers.stream().map(Peer::name).collect(Collectors.joining(", "));
  }

  private boolean isNamed(Peer from, Peer to, Peer.Port port) {
    return now.names(Connections.EGRESS, from, to, port)
        || now.names(Connections.INGRESS, to, from, port);
  }

  private boolean isNeeded(Peer from, Peer to) {
    return needs.stream().anyMatch(need -> need.from() == from && need.to() == to);
  }

  private boolean reaches(Peer from, Peer to, List<Peer.Port> ports) {
    return ports.stream().anyMatch(port -> now.allows(from, to, port));
  }

  private void problems(Review review) {
    now.peers().stream()
        .filter(peer -> !peer.namespace().isEmpty() && !peer.isDns())
        .forEach(peer -> dns(peer, review));
    needs.stream()
        .filter(need -> !reaches(need.from(), need.to(), need.ports()))
        .forEach(need -> refused(BLOCKER, need, review));
    for (Peer to : now.peers()) {
      for (Peer from : sources(to, any -> !to.isDns())) {
        List<Peer.Port> named =
            to.ports().stream().filter(port -> isNamed(from, to, port)).toList();
        if (!named.isEmpty() && !reaches(from, to, named) && !isNeeded(from, to)) {
          refused(
              WARNING,
              new NeededConnections.Need(from, to, named, "the policy of one side names it"),
              review);
        }
      }
    }
    objects
        .workloads()
        .forEach(
            workload ->
                objects
                    .of("Service")
                    .filter(service -> Peer.isBehind(workload, service))
                    .forEach(service -> clients(service, now.peer(workload.title()), review)));
    objects.of("NetworkPolicy").forEach(policy -> selectors(policy, review));
    PodNetwork.enforcement(objects, review);
  }

  private void refused(Finding.Severity severity, NeededConnections.Need need, Review review) {
    Peer.Port port = need.ports().get(0);
    review.add(
        severity,
        need.from().name(),
        "cannot reach %s on port %s, although %s: %s"
            .formatted(
                need.to().name(), port, need.reason(), now.refusal(need.from(), need.to(), port)),
        TOPIC,
        "allow port %s of %s, which is the port of the %s and can differ from that of the Service%s"
            .formatted(
                port,
                need.to().name(),
                need.to().namespace().isEmpty() ? "machine" : "pod",
                need.otherwise()));
  }

  /** A pod that may open no connection at all needs no names. */
  private void dns(Peer from, Review review) {
    Peer dns = now.peers().stream().filter(Peer::isDns).findFirst().orElseThrow();
    Peer.Port udp = new Peer.Port(53, "UDP", "dns");
    if (!now.allows(from, dns, udp)) {
      List<ApiObject> policies = now.policies(Connections.EGRESS, from);
      boolean connects =
          policies.isEmpty()
              || policies.stream().anyMatch(policy -> !policy.spec().path("egress").isEmpty())
              || needs.stream().anyMatch(need -> need.from() == from);
      review.add(
          connects ? BLOCKER : WARNING,
          from.name(),
          "cannot resolve names: " + now.refusal(from, dns, udp),
          TOPIC,
          "allow port 53, UDP and TCP, to the DNS pods in kube-system");
    } else if (!now.allows(from, dns, new Peer.Port(53, "TCP", "dns-tcp"))) {
      review.add(
          WARNING,
          from.name(),
          "cannot receive long DNS answers",
          TOPIC,
          "allow port 53 also with TCP");
    }
  }

  private void clients(ApiObject service, Peer to, Review review) {
    List<Peer.Port> ports = NeededConnections.ports(to, service, "");
    if (!ports.isEmpty()
        && needs.stream().noneMatch(need -> need.to() == to && ports.containsAll(need.ports()))
        && now.peers().stream().noneMatch(from -> reaches(from, to, ports))) {
      review.add(
          WARNING,
          service.title(),
          "no known client can reach its pods on the ports " + ports,
          TOPIC,
          "allow its clients, for example other pods, the ingress controller or the monitoring");
    }
  }

  private void selectors(ApiObject policy, Review review) {
    List<JsonNode> items = new ArrayList<>(List.of(policy.spec()));
    Stream.of("from", "to")
        .flatMap(list -> policy.spec().findValues(list).stream())
        .filter(JsonNode::isArray)
        .forEach(list -> list.forEach(items::add));
    for (JsonNode item : items) {
      if (now.peers().stream().noneMatch(peer -> now.selects(item, policy.namespace(), peer))) {
        String selector =
            item == policy.spec() ? "its podSelector " + item.path("podSelector") : item.toString();
        review.add(
            WARNING,
            policy.title(),
            "has a selector that matches no pod; pods with hostNetwork do not count",
            TOPIC,
            "check the namespace and the labels of " + selector);
      }
    }
  }
}
