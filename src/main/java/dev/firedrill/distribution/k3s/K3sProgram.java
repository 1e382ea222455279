package dev.firedrill.distribution.k3s;

import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The installed and the running release of k3s on a machine. */
final class K3sProgram {

  private static final Pattern VERSION = Pattern.compile("v\\d+\\.\\d+\\.\\d+\\S*");

  private K3sProgram() {}

  /** The release of the running process, read from its executable; empty if k3s does not run. */
  static String running(NodeShell node, K3sService service) {
    String process = service.process(node);
    return process.isEmpty() ? "" : version(node, "/proc/" + process + "/exe");
  }

  /** True if the running release is the installed one. */
  static boolean runsWhatIsInstalled(Flavor flavor, NodeShell node, K3sService service) {
    String running = running(node, service);
    return !running.isEmpty() && running.equals(installed(flavor, node));
  }

  /** The installed release; empty if k3s is not installed. */
  static String installed(Flavor flavor, NodeShell node) {
    return version(node, flavor.files(node).program());
  }

  /** The first release in the output of a command; empty if there is none. */
  static String version(CommandResult result) {
    Matcher matcher = VERSION.matcher(result.stdout());
    return result.succeeded() && matcher.find() ? matcher.group() : "";
  }

  private static String version(NodeShell node, String program) {
    return version(node.run(Command.of(program, "--version")));
  }
}
