package dev.firedrill.backend.containers;

import dev.firedrill.ports.CommandResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An engine that the program {@code docker} reaches, so all its kinds of addresses work, also
 * {@code ssh://}.
 *
 * @param address the value of {@code docker --host}
 */
public record DockerHost(String address) {
  /** Runs {@code docker} with these arguments. Both streams are in the output of the result. */
  public CommandResult run(String... arguments) {
    List<String> argv = new ArrayList<>(List.of("docker", "--host", address));
    argv.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(argv).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new CommandResult(
          process.onExit().join().exitValue(), output.strip(), "", Duration.ZERO);
    } catch (IOException missing) {
      return new CommandResult(127, String.valueOf(missing.getMessage()), "", Duration.ZERO);
    }
  }
}
