package dev.firedrill.scenario;

import dev.firedrill.model.Component;
import dev.firedrill.model.Datastore;
import dev.firedrill.model.HostPort;
import dev.firedrill.model.Machine;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.SizedTopology;
import dev.firedrill.model.Subnet;
import dev.firedrill.model.Topology;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads a topology file such as {@code clusters/ha.yaml}. */
public final class TopologyFile {

  private static final String ETCD = "etcd";
  private static final String DATASTORE = "datastore";
  private static final String SUBNET = "subnet";

  /** Each node gets a /24 or an IPv6 /64, and there can be at most 65536 of them. */
  private static final Sizes PODS = new Sizes("pods", 8, 24, 48, 64);

  /** At most 20 bits for Services, and at least enough addresses for the system. */
  private static final Sizes SERVICES = new Sizes("Services", 12, 27, 108, 123);

  /** The shortest and the longest prefix of a network. */
  private record Sizes(
      String use, int shortestIpv4, int longestIpv4, int shortestIpv6, int longestIpv6) {}

  private static final List<Component> WITH_FLAGS =
      List.of(
          Component.KUBE_APISERVER, Component.KUBE_CONTROLLER_MANAGER, Component.KUBE_SCHEDULER);

  private final YamlMapping top;
  private final Map<String, List<Subnet>> subnets = new LinkedHashMap<>();
  private final MachineReader reader = new MachineReader("machines");
  private final List<Machine> machines = new ArrayList<>();

  private TopologyFile(YamlMapping top) {
    this.top = top;
  }

  /**
   * Reads the file.
   *
   * @throws InvalidFile with all problems
   */
  public static Topology read(Path file) {
    List<Problem> problems = new ArrayList<>();
    Optional<Topology> topology =
        YamlFile.read(file, problems)
            .flatMap(YamlValue::fields)
            .map(fields -> new TopologyFile(fields).read());
    if (!problems.isEmpty()) {
      throw new InvalidFile(problems);
    }
    return topology.orElseThrow();
  }

  /**
   * Reads a cluster that is given only by its numbers of nodes, for example {@code {control-planes:
   * 1, workers: 3}}; empty if there is a problem.
   */
  static Optional<Topology> sized(YamlMapping fields) {
    Optional<Integer> controlPlanes =
        number(fields, "control-planes", SizedTopology.MOST_CONTROL_PLANES);
    Optional<Integer> workers = number(fields, "workers", SizedTopology.MOST_WORKERS);
    int etcd =
        fields.find(ETCD).isPresent() ? number(fields, ETCD, SizedTopology.MOST_ETCD).orElse(0) : 0;
    Datastore datastore = datastore(fields, controlPlanes.orElse(1), etcd);
    fields.rejectOthers();
    return controlPlanes.flatMap(
        count -> workers.map(others -> SizedTopology.of(count, others, etcd).with(datastore)));
  }

  /**
   * Reads the datastore, which is etcd by default.
   *
   * @param controlPlanes the number of control plane nodes
   * @param etcd the number of machines with external etcd
   */
  private static Datastore datastore(YamlMapping fields, long controlPlanes, long etcd) {
    return fields
        .find(DATASTORE)
        .flatMap(
            item ->
                item.as(
                    text -> {
                      Datastore chosen = Datastore.parse(text);
                      if (!chosen.isShared() && (controlPlanes > 1 || etcd > 0)) {
                        throw new IllegalArgumentException(
                            "SQLite is a file on the only control plane node, but the cluster has"
                                + " %d control plane nodes and %d machines with etcd; use etcd"
                                    .formatted(controlPlanes, etcd));
                      }
                      return chosen;
                    }))
        .orElse(Datastore.ETCD);
  }

  private static Optional<Integer> number(YamlMapping fields, String name, int most) {
    return fields.need(name).flatMap(item -> item.as(text -> number(text, most)));
  }

  private static Integer number(String text, int most) {
    int number = Counts.parse(text);
    if (number < 1 || number > most) {
      throw new IllegalArgumentException(
          "%d is not possible here; expected 1 to %d, or write a topology file"
              .formatted(number, most));
    }
    return number;
  }

  private Topology read() {
    String name = text("name", "");
    String image = text("image", "");
    String subnet = subnets(SUBNET, text -> List.of(Subnet.parse(text)));
    String pods = subnets("pod-subnet", text -> sized(text, PODS));
    String services = subnets("service-subnet", text -> sized(text, SERVICES));
    overlaps();
    Optional<YamlValue> front = top.find("load-balancer");
    String loadBalancer =
        front
            .filter(item -> !item.text().equals(Optional.of("none")))
            .flatMap(this::address)
            .orElse("");
    top.need("machines").ifPresent(item -> item.items().forEach(this::machine));
    Map<Component, Map<String, String>> flags = new LinkedHashMap<>();
    top.find("flags").flatMap(YamlValue::fields).ifPresent(item -> flags(item, flags));
    top.find(ETCD).ifPresent(this::etcd);
    Datastore datastore = datastore(top, count(NodeRole.CONTROL_PLANE), count(NodeRole.ETCD));
    top.rejectOthers();
    controlPlanes(front.isPresent());
    String endpoint = loadBalancer.isEmpty() ? firstControlPlane() : loadBalancer;
    return new Topology(
        name,
        repository(image),
        subnet,
        pods,
        services,
        endpoint.isEmpty() ? "" : HostPort.of(endpoint, Topology.API_PORT),
        loadBalancer,
        machines,
        flags,
        datastore);
  }

  private static void flags(YamlMapping components, Map<Component, Map<String, String>> found) {
    for (Component component : WITH_FLAGS) {
      Map<String, String> flags = new LinkedHashMap<>();
      components
          .find(component.value())
          .flatMap(YamlValue::fields)
          .ifPresent(fields -> fields.names().forEach(name -> flag(fields, name, flags)));
      found.put(component, flags);
    }
    components.rejectOthers();
  }

  private static void flag(YamlMapping fields, String name, Map<String, String> flags) {
    fields
        .find(name)
        .ifPresent(
            item -> {
              if (name.startsWith("-")) {
                item.wrong("write the flag without its dashes");
              }
              item.text().ifPresent(value -> flags.put(name, value));
            });
  }

  private String text(String key, String otherwise) {
    return top.need(key).flatMap(YamlValue::text).orElse(otherwise);
  }

  private String subnets(String key, Function<String, List<Subnet>> parse) {
    Optional<YamlValue> item = top.need(key);
    item.flatMap(value -> value.as(parse))
        .ifPresent(
            found -> {
              subnets.put(key, found);
              boolean ipv6 = subnets.getOrDefault(SUBNET, found).get(0).isIpv6();
              if (found.get(0).isIpv6() != ipv6) {
                item.get()
                    .wrong(
                        "expected an %s network first, as in \"subnet\""
                            .formatted(ipv6 ? "IPv6" : "IPv4"));
              }
            });
    return item.flatMap(YamlValue::text).orElse("");
  }

  /** One network, or two for dual stack, in a size that Kubernetes accepts. */
  private static List<Subnet> sized(String text, Sizes sizes) {
    List<Subnet> found = Subnet.parseStack(text);
    for (Subnet each : found) {
      int longest = each.isIpv6() ? sizes.longestIpv6() : sizes.longestIpv4();
      int shortest = each.isIpv6() ? sizes.shortestIpv6() : sizes.shortestIpv4();
      if (each.prefixLength() < shortest || each.prefixLength() > longest) {
        throw new IllegalArgumentException(
            "%s has a size that Kubernetes refuses for %s; expected a prefix from /%d to /%d"
                .formatted(each, sizes.use(), shortest, longest));
      }
    }
    return found;
  }

  private void overlaps() {
    List<String> keys = List.copyOf(subnets.keySet());
    for (int i = 0; i < keys.size(); i++) {
      for (int j = i + 1; j < keys.size(); j++) {
        List<Subnet> others = subnets.get(keys.get(j));
        if (subnets.get(keys.get(i)).stream()
            .anyMatch(each -> others.stream().anyMatch(each::overlaps))) {
          String first = keys.get(i);
          top.find(keys.get(j)).ifPresent(item -> item.wrong("overlaps " + first));
        }
      }
    }
  }

  private void machine(YamlValue item) {
    item.fields()
        .ifPresent(
            fields -> {
              reader.machine(fields, this::address).ifPresent(machines::add);
              fields.rejectOthers();
            });
  }

  private Optional<String> address(YamlValue item) {
    Optional<String> address = reader.address(item);
    Optional<Subnet> subnet = Optional.ofNullable(subnets.get(SUBNET)).map(each -> each.get(0));
    address
        .filter(text -> subnet.isPresent() && !subnet.get().hasRoomFor(text))
        .ifPresent(
            text ->
                item.wrong(
                    "the address " + text + " is not one that a machine in the subnet can have"));
    return address;
  }

  /** The file may say where etcd runs. The machines must agree with this. */
  private void etcd(YamlValue item) {
    boolean external = count(NodeRole.ETCD) > 0;
    String place = external ? "external" : "stacked";
    item.as(
        text -> {
          if (!text.equals(place)) {
            throw new IllegalArgumentException(
                "expected %s, because %s machine has the role etcd"
                    .formatted(place, external ? "a" : "no"));
          }
          return text;
        });
  }

  private void controlPlanes(boolean loadBalancerChosen) {
    long count = count(NodeRole.CONTROL_PLANE);
    YamlValue file = top.owner();
    if (count == 0) {
      file.wrong("there is no machine with the role control-plane");
    }
    if (count > 1 && !loadBalancerChosen) {
      file.wrong(
          "several control planes need a \"load-balancer\" with an address in the subnet, or \"load-balancer: none\"");
    }
  }

  private long count(NodeRole role) {
    return machines.stream().filter(machine -> machine.role() == role).count();
  }

  private String firstControlPlane() {
    return machines.stream()
        .filter(machine -> machine.role() == NodeRole.CONTROL_PLANE)
        .map(Machine::address)
        .findFirst()
        .orElse("");
  }

  /** The image without its tag. Each run adds its version as the tag. */
  private static String repository(String image) {
    int colon = image.lastIndexOf(':');
    return colon > image.lastIndexOf('/') ? image.substring(0, colon) : image;
  }
}
