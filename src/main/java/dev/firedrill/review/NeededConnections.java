package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the connections that the objects of a cluster ask for. Addresses inside images and Secrets
 * stay unknown.
 */
final class NeededConnections {
  /**
   * A peer must reach one of these ports of another one.
   *
   * @param otherwise what to do if the connection is not needed, after a semicolon; can be empty
   */
  record Need(Peer from, Peer to, List<Peer.Port> ports, String reason, String otherwise) {
    Need(Peer from, Peer to, List<Peer.Port> ports, String reason) {
      this(from, to, ports, reason, "");
    }
  }

  /** The annotation of a workload with the names of Services that it never calls. */
  private static final String UNUSED = "firedrill.dev/does-not-call";

  private final ObjectSet objects;
  private final Connections connections;
  private final List<PodOwner> workloads;
  private final List<Need> found = new ArrayList<>();

  private NeededConnections(ObjectSet objects, Connections connections) {
    this.objects = objects;
    this.connections = connections;
    this.workloads = objects.workloads();
  }

  static List<Need> in(ObjectSet objects, Connections connections) {
    return new NeededConnections(objects, connections).find();
  }

  private List<Need> find() {
    Grants grants = new Grants(objects);
    Peer api = connections.peer(Peer.API);
    for (PodOwner workload : workloads) {
      Peer from = connections.peer(workload.title());
      Map<String, String> settings = PodSettings.of(workload, objects);
      objects
          .of("Service")
          .filter(
              service ->
                  mayCall(workload, service)
                      && (workload.object().is("StatefulSet") || !Peer.isBehind(workload, service)))
          .forEach(
              service ->
                  settings.forEach((source, text) -> mentioned(workload, source, text, service)));
      if (workload.hasToken(objects) && !grants.own(workload.subject()).isEmpty()) {
        found.add(new Need(from, api, api.ports(), "its service account has a role"));
      }
    }
    objects
        .of("Service")
        .filter(service -> service.spec().path("type").asText().matches("NodePort|LoadBalancer"))
        .forEach(
            service ->
                add(
                    connections.peer(Peer.OUTSIDE),
                    service,
                    "",
                    service.title() + " is published"));
    for (ApiObject webhooks :
        objects
            .of("ValidatingWebhookConfiguration", "MutatingWebhookConfiguration", "APIService")
            .toList()) {
      for (JsonNode called : webhooks.json().findValues("service")) {
        objects
            .find("Service", called.path("namespace").asText(), called.path("name").asText())
            .ifPresent(
                service ->
                    add(
                        api,
                        service,
                        called.path("port").asText("443"),
                        webhooks.title() + " calls it"));
      }
    }
    objects.of("Ingress").forEach(ingress -> routes(ingress, grants));
    return found;
  }

  /**
   * An ingress controller writes the status of Ingresses, and receives connections from outside.
   */
  private void routes(ApiObject ingress, Grants grants) {
    List<PodOwner> controllers =
        workloads.stream()
            .filter(
                each ->
                    grants.own(each.subject()).stream()
                        .anyMatch(may -> may.resource().equals("ingresses/status")))
            .filter(
                each ->
                    each.pod().path("hostNetwork").asBoolean()
                        || each.pod().findValue("hostPort") != null
                        || found.stream()
                            .anyMatch(
                                need ->
                                    need.from().name().equals(Peer.OUTSIDE)
                                        && need.to().name().equals(each.title())))
            .toList();
    String name = ingress.spec().path("ingressClassName").asText();
    List<PodOwner> ofClass =
        controllers.stream()
            .filter(
                each ->
                    String.join("\n", PodSettings.of(each, objects).values())
                        .matches("(?is).*ingress.?class=%s(\\s.*)?".formatted(Pattern.quote(name))))
            .toList();
    for (JsonNode backend : ingress.spec().findValues("service")) {
      objects
          .find("Service", ingress.namespace(), backend.path("name").asText())
          .ifPresent(
              service -> {
                String port =
                    service
                        .spec()
                        .path("ports")
                        .valueStream()
                        .filter(
                            each ->
                                each.has("name")
                                    && each.path("name").equals(backend.at("/port/name")))
                        .map(each -> each.path("port"))
                        .findFirst()
                        .orElse(backend.at("/port/number"))
                        .asText();
                (ofClass.isEmpty() ? controllers : ofClass)
                    .stream()
                        .filter(each -> mayCall(each, service))
                        .forEach(
                            each ->
                                add(
                                    connections.peer(each.title()),
                                    service,
                                    port,
                                    ingress.title() + " routes to it"));
              });
    }
  }

  private static boolean mayCall(PodOwner workload, ApiObject service) {
    return !List.of(
            workload.object().metadata().path("annotations").path(UNUSED).asText().split(", *"))
        .contains(service.name());
  }

  /**
   * A name alone can mean anything. It counts with a port, a namespace, in a URL, or in a setting
   * for a host.
   */
  private void mentioned(PodOwner workload, String source, String settings, ApiObject service) {
    if (!settings.contains(service.name())) {
      return;
    }
    Matcher address =
        Pattern.compile(
                "(//|@|-\\d+\\.|(?<!\\S)-[hH] *|(?i:host|hostname|addr|address|server|url|endpoint)s?\"?[=: ]+\"?|(?<![\\w./-]))%s(\\.%s(?:\\.svc[\\w.]*)?)?(?::(\\d+))?(?![\\w.-])(?= +(\\d+)\\b|)"
                    .formatted(Pattern.quote(service.name()), Pattern.quote(service.namespace())))

            // A list with several names of one Service is for a certificate.
            .matcher(
                settings.replaceAll(
                    "%1$s[\\w.-]*(,%1$s(\\.[\\w.-]+)?(?![\\w-]))+"
                        .formatted(Pattern.quote(service.name())),
                    ""));
    while (address.find()) {
      String port = Objects.requireNonNullElse(address.group(3), "");
      if ((address.group(1) + port).isEmpty() && address.group(2) == null) {
        // As in "nc -z redis 6379". It counts only if the Service has this port.
        port = Objects.requireNonNullElse(address.group(4), "");
      }
      if (address.group(2) != null
          || service.namespace().equals(workload.namespace())
              && !(address.group(1) + port).isEmpty()) {
        add(
            connections.peer(workload.title()),
            service,
            port,
            source + " names " + service.title(),
            "; if it never calls this Service, give it the annotation %s: %s"
                .formatted(UNUSED, service.name()));
      }
    }
  }

  private void add(Peer from, ApiObject service, String port, String reason) {
    add(from, service, port, reason, "");
  }

  private void add(Peer from, ApiObject service, String port, String reason, String otherwise) {
    workloads.stream()
        .filter(each -> Peer.isBehind(each, service))
        .map(each -> connections.peer(each.title()))
        .map(to -> new Need(from, to, ports(to, service, port), reason, otherwise))
        .filter(need -> !need.ports().isEmpty())
        .forEach(found::add);
  }

  /** The ports of a peer behind one port of a Service, or behind all if that is empty. */
  static List<Peer.Port> ports(Peer peer, ApiObject service, String port) {
    return peer.ports().stream()
        .filter(
            own ->
                service
                    .spec()
                    .path("ports")
                    .valueStream()
                    .anyMatch(
                        each ->
                            own.serves(each)
                                && (port.isEmpty() || each.path("port").asText().equals(port))))
        .toList();
  }
}
