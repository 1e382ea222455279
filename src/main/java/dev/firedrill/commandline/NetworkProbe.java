package dev.firedrill.commandline;

import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Opens connections with Bash, from a machine or from the network namespace of a pod on it. The pod
 * needs no programs for this.
 *
 * @param entry the words before each command
 */
public record NetworkProbe(NodeShell shell, List<String> entry) {
  /** A query for an A or AAAA record (RFC 1035). Byte 7 of the response counts the answers. */
  private static final String LOOKUP =
      """
   exec 3<>"/dev/udp/$1/$4" || exit 1
   printf "\\0\\1\\1\\0\\0\\1\\0\\0\\0\\0\\0\\0$2\\0\\0$3\\0\\1" | dd bs=512 iflag=fullblock status=none >&3
   [ "0$(dd bs=512 count=1 status=none <&3 | od -An -tu1 -j7 -N1 | tr -d ' ')" -gt 0 ]
   """;

  /**
   * Enters a pod on that machine.
   *
   * @throws CommandFailed if it does not run there
   */
  public static NetworkProbe inPod(NodeShell shell, String uid) {
    String sandbox =
        RequiredCommand.run(
                shell,
                Command.of(
                    "crictl",
                    "pods",
                    "--quiet",
                    "--state",
                    "Ready",
                    "--label",
                    "io.kubernetes.pod.uid=" + uid))
            .strip();
    String pid =
        RequiredCommand.run(
                shell,
                Command.of(
                    "crictl",
                    "inspectp",
                    "--output",
                    "go-template",
                    "--template",
                    "{{.info.pid}}",
                    sandbox))
            .strip();
    RequiredCommand.run(
        shell, Command.of("nsenter", "--net", "--target", pid, "bash", "-c", "true"));
    return new NetworkProbe(shell, List.of("nsenter", "--net", "--target", pid));
  }

  /** True if a TCP connection is accepted within 2 s. */
  public boolean connects(String address, int port) {
    return run("exec 3<>\"/dev/tcp/$1/$2\"", address, String.valueOf(port));
  }

  /** True if that DNS server answers with an address within 2 s. */
  public boolean resolves(String server, int port, String name) {
    return run(
        LOOKUP,
        server,
        Stream.of(name.split("\\."))
            .map(label -> "\\%03o%s".formatted(label.length(), label))
            .collect(Collectors.joining()),
        server.contains(":") ? "\\034" : "\\001",
        String.valueOf(port));
  }

  private boolean run(String script, String... arguments) {
    return shell
        .run(
            Command.of(
                Stream.of(
                        entry,
                        List.of("timeout", "2", "bash", "-c", script, "probe"),
                        List.of(arguments))
                    .flatMap(List::stream)
                    .toList()))
        .succeeded();
  }
}
