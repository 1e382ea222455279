package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.util.List;

/**
 * The systemd unit of a server or of an agent. The start command waits until the process reports
 * that it is ready.
 */
record K3sService(String unit) {

  /** A joining server waits until it is an etcd member and has downloaded its data. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** Enables and starts the service. */
  void enable(NodeShell node) {
    RequiredCommand.run(node, Systemctl.enableNow(List.of(unit)).within(LIMIT));
  }

  /** Enables and starts the service without waiting, because it may need other servers. */
  void enableAndLetStart(NodeShell node) {
    RequiredCommand.run(node, Systemctl.enable(unit).within(LIMIT));
    RequiredCommand.run(node, Systemctl.letStart(unit).within(LIMIT));
  }

  /** Disables the service; it continues to run. */
  void disable(NodeShell node) {
    RequiredCommand.run(node, Systemctl.disable(unit).within(LIMIT));
  }

  void restart(NodeShell node) {
    RequiredCommand.run(node, Systemctl.restart(unit).within(LIMIT));
  }

  /** Starts the service without waiting, because it may need a server that starts later. */
  void letStart(NodeShell node) {
    RequiredCommand.run(node, Systemctl.letStart(unit).within(LIMIT));
  }

  /** Stops the process; the pods on the machine continue to run. */
  void stop(NodeShell node) {
    RequiredCommand.run(node, Systemctl.stop(unit).within(LIMIT));
  }

  /** Kills the process, as in a crash. */
  void kill(NodeShell node) {
    RequiredCommand.run(node, Systemctl.killMain(unit));
  }

  /** Prints the end of the log; empty if the service never ran. */
  Command log() {
    return Command.of(
        "journalctl",
        "--unit",
        unit,
        "--lines",
        "20000",
        "--no-pager",
        "--quiet",
        "--output",
        "short-precise");
  }

  /** True if the service runs, starts, or is about to restart. */
  boolean isLeft(NodeShell node) {
    return isBusy(node, unit);
  }

  /** False if the unit is inactive or failed. */
  static boolean isBusy(NodeShell node, String unit) {
    String state = RequiredCommand.run(node, Systemctl.show("ActiveState", unit)).strip();
    return !state.equals("inactive") && !state.equals("failed");
  }

  /** The process ID; empty if the service does not run. */
  String process(NodeShell node) {
    CommandResult shown = node.run(Systemctl.show("MainPID", unit));
    String pid = shown.stdout().strip();
    return shown.succeeded() && !pid.equals("0") ? pid : "";
  }
}
