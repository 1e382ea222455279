package dev.firedrill.commandline;

import dev.firedrill.model.HostPort;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.util.OptionalLong;

/** The metrics of kube-proxy, which it serves on the loopback address of its node. */
public final class KubeProxy {

  private static final int PORT = 10249;

  /**
   * Counts the changes of EndpointSlices that kube-proxy received from the API: {@code
   * EndpointSliceUpdate} in {@code pkg/proxy/endpoints.go}.
   */
  public static final String ENDPOINT_CHANGES = "kubeproxy_sync_proxy_rules_endpoint_changes_total";

  /** Prints only this counter, on a node with an IPv4 address. */
  public static final Command COUNT = countAt(metrics(""));

  private static final Command COUNT_IPV6 = countAt(metrics("::"));

  private KubeProxy() {}

  /** The default metrics address on a node with that address. */
  public static String metrics(String node) {
    return HostPort.of(HostPort.loopback(node), PORT);
  }

  /** Prints only {@link #ENDPOINT_CHANGES}, on a node with that address. */
  public static Command count(String node) {
    return metrics(node).startsWith("[") ? COUNT_IPV6 : COUNT;
  }

  private static Command countAt(String metrics) {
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
