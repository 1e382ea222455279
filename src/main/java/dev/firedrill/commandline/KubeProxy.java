package dev.firedrill.commandline;

import dev.firedrill.model.HostPort;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The metrics of kube-proxy, which it serves on the loopback address of its node. */
public final class KubeProxy {

  private static final int PORT = 10249;

  /** Accepts only the characters of an address, because the address goes into a shell. */
  private static final Pattern BIND_ADDRESS =
      Pattern.compile("(?m)^metricsBindAddress: *[\"']?([\\p{XDigit}.:\\[\\]]*)[\"']?\\s*(#.*)?$");

  /**
   * Counts the changes of EndpointSlices that kube-proxy received from the API: {@code
   * EndpointSliceUpdate} in {@code pkg/proxy/endpoints.go}.
   */
  public static final String ENDPOINT_CHANGES = "kubeproxy_sync_proxy_rules_endpoint_changes_total";

  /** Prints only this counter, on a node with an IPv4 address and the default configuration. */
  public static final Command COUNT = count(metrics("", ""));

  private KubeProxy() {}

  /**
   * The host and port of the metrics on a node with that address.
   *
   * @param configuration the KubeProxyConfiguration in YAML; empty for the defaults
   */
  public static String metrics(String node, String configuration) {
    Matcher bound = BIND_ADDRESS.matcher(configuration);
    String address = bound.find() ? bound.group(1) : "";
    boolean hasPort = address.matches("([^:]*|\\[.*]):\\d+");
    String host = hasPort ? HostPort.host(address) : HostPort.plain(address);
    return HostPort.of(
        host.matches("|0\\.0\\.0\\.0|::") ? HostPort.loopback(node) : host,
        hasPort ? HostPort.port(address) : PORT);
  }

  /** Prints only {@link #ENDPOINT_CHANGES} of the {@link #metrics} at that host and port. */
  public static Command count(String metrics) {
    return Command.of(
        "sh",
        "-c",
        "curl --silent --show-error --fail --max-time 5 http://%s/metrics | grep '^%s '"
            .formatted(metrics, ENDPOINT_CHANGES));
  }

  /** Parses the output of {@link #COUNT}; empty if it contains no count. */
  public static OptionalLong endpointChanges(CommandResult printed) {
    String[] words = printed.stdout().strip().split(" ");
    if (!printed.succeeded() || words.length != 2 || !words[0].equals(ENDPOINT_CHANGES)) {
      return OptionalLong.empty();
    }
    try {
      // A Prometheus counter is a float, with an exponent once it is large.
      return OptionalLong.of((long) Double.parseDouble(words[1]));
    } catch (NumberFormatException notANumber) {
      return OptionalLong.empty();
    }
  }

  /**
   * Removes the iptables rules for NodePorts that a stopped kube-proxy left. Open connections stay.
   *
   * @return false if the machine has no such rules
   */
  public static boolean closeNodePorts(NodeShell node) {
    return RequiredCommand.exists(node, "/proc/sys/net/netfilter")
        && node.run(Command.of("iptables", "-w", "-t", "nat", "-F", "KUBE-NODEPORTS")).succeeded();
  }

  /** True if the machine still forwards a TCP connection from a NodePort in the default range. */
  public static boolean forwards(NodeShell node) {
    return node.run(
            Command.of("conntrack", "-L", "--dst-nat", "-p", "tcp", "--state", "ESTABLISHED"))
        .stdout()
        .lines()
        .anyMatch(line -> line.matches(".* dport=3[012]\\d{3} .*src=.*"));
  }
}
