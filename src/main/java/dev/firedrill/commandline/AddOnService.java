package dev.firedrill.commandline;

import dev.firedrill.ports.NodeShell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the program in {@code clusters/images/programs/addons} as a service on a machine. */
public final class AddOnService {
  /** The credentials of the engine for network policies. */
  public static final String KUBECONFIG = "/etc/firedrill-network-policies.conf";

  private static final String PROGRAM = "/usr/local/bin/firedrill-addons";

  private AddOnService() {}

  /** Installs and starts it; the first argument names the service. Repeatable. */
  public static void start(NodeShell shell, Path program, String... arguments) {
    try {
      shell.write(PROGRAM, Files.readAllBytes(program), "0755");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + program, e);
    }
    String unit = "firedrill-" + arguments[0] + ".service";
    String text =
        "[Service]\nExecStart="
            + PROGRAM
            + " "
            + String.join(" ", arguments)
            + "\nRestart=always\nRestartSec=3\n[Install]\nWantedBy=multi-user.target\n";
    shell.write("/etc/systemd/system/" + unit, text.getBytes(StandardCharsets.UTF_8), "0644");
    List.of(Systemctl.daemonReload(), Systemctl.enable(unit), Systemctl.restart(unit))
        .forEach(command -> RequiredCommand.run(shell, command));
  }
}
