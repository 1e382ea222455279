package dev.firedrill.commandline;

import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs a command with secret output. The output goes to a temporary file, not to the records. */
public final class SecretOutput {

  private static final String FILE = "/run/firedrill-secret";

  /** The command is passed as arguments, so that the shell does not interpret it. */
  private static final String INTO_FILE = "umask 077; \"$@\" > " + FILE;

  private SecretOutput() {}

  /** The output of the command, without white space at its ends. */
  public static String printedBy(NodeShell shell, Command command) {
    List<String> argv =
        Stream.concat(Stream.of("sh", "-c", INTO_FILE, "sh"), command.argv().stream()).toList();
    Command kept = new Command(argv, command.stdin(), command.timeout(), command.secrets());
    return RequiredCommand.removedAfter(
        shell,
        FILE,
        () -> {
          RequiredCommand.run(shell, kept);
          return new String(shell.read(FILE), StandardCharsets.UTF_8).strip();
        });
  }
}
