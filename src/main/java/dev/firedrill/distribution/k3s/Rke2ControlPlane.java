package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.Crictl;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.model.Component;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.stream.Stream;

/**
 * An RKE2 server: a service, and static pods that continue to run when the service stops (rke2#886,
 * rke2#4372). containerd ends with the service, so only the list of processes shows these pods.
 */
final class Rke2ControlPlane extends K3sControlPlane {

  /** The kernel keeps only 15 characters of a process name. */
  private static final Command STATIC_PODS =
      Command.of("pgrep", "-x", "-l", "etcd|kube-apiserver|kube-controller|kube-scheduler");

  Rke2ControlPlane() {
    super(Flavor.RKE2);
  }

  /** The script is beside the program. It kills all pods of the machine. */
  @Override
  public void end(NodeShell controlPlane) {
    super.end(controlPlane);
    RequiredCommand.run(
        controlPlane, Command.of(Flavor.RKE2.files(controlPlane).program() + "-killall.sh"));
  }

  @Override
  public List<String> left(NodeShell controlPlane) {
    return Stream.concat(super.left(controlPlane).stream(), staticPods(controlPlane)).toList();
  }

  @Override
  public List<String> running(NodeShell controlPlane) {
    return Stream.concat(super.running(controlPlane).stream(), staticPods(controlPlane)).toList();
  }

  @Override
  public String instance(NodeShell controlPlane, Component component) {
    return Crictl.containerId(controlPlane, component.value()).orElse("");
  }

  /** Kills etcd, as in a crash. The service and the API server continue. */
  static void killEtcd(NodeShell server) {
    matching(server, Command.of("pkill", "-KILL", "-x", "etcd"));
  }

  private static Stream<String> staticPods(NodeShell server) {
    return matching(server, STATIC_PODS).lines().map(line -> line.substring(line.indexOf(' ') + 1));
  }

  /** Exit code 1 means that no process matches. */
  private static String matching(NodeShell server, Command command) {
    CommandResult result = server.run(command);
    if (!result.succeeded() && result.exitCode() != 1) {
      throw new CommandFailed(server.node(), command, result);
    }
    return result.stdout();
  }
}
