package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.Systemctl;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code k3s server --cluster-reset} with a snapshot. The result is an etcd cluster with one
 * member. It runs as a systemd unit, so that a later process can find and stop it. k3s refuses the
 * reset if its configuration names other servers, so the reset gets its own configuration without
 * them. k3s itself keeps a copy of the old data.
 */
final class ClusterReset {

  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final Flavor flavor;
  private final String unit;
  private final String configFile;
  private final String environmentFile;

  ClusterReset(Flavor flavor) {
    this.flavor = flavor;
    this.unit = "firedrill-" + flavor + "-reset";
    this.configFile = flavor.etc() + "/" + unit + ".yaml";
    this.environmentFile = flavor.etc() + "/" + unit + ".env";
  }

  /** Runs the reset until it ends. It first stops an earlier reset. */
  void run(NodeShell server, String snapshot) {
    server.run(Systemctl.stop(unit));
    // Both files can contain the token.
    RequiredCommand.removedAfter(
        server,
        environmentFile,
        () ->
            RequiredCommand.removedAfter(
                server, configFile, () -> RequiredCommand.run(server, prepared(server, snapshot))));
  }

  /** Writes the files for the reset, and returns its command. */
  private Command prepared(NodeShell server, String snapshot) {
    K3sOptions options = flavor.options(server);
    List<String> line =
        new ArrayList<>(
            List.of(
                "systemd-run",
                "--wait",
                "--pipe",
                "--collect",
                "--quiet",
                "--unit",
                unit,
                "--property",
                "RuntimeMaxSec=" + LIMIT.toSeconds()));
    String environment = options.environmentAlone();
    if (!environment.isEmpty()) {
      server.write(environmentFile, environment.getBytes(StandardCharsets.UTF_8), "0600");
      line.addAll(List.of("--property", "EnvironmentFile=" + environmentFile));
    }
    line.addAll(List.of(options.files().program(), "server"));
    String alone = options.alone();
    if (!alone.isEmpty()) {
      server.write(configFile, alone.getBytes(StandardCharsets.UTF_8), "0600");
      line.addAll(List.of("--config", configFile));
    }
    if (!options.sources().contains(flavor.config())) {
      // On a new machine, k3s creates another token unless this option names the file.
      new K3sBootstrap(flavor).keepToken(server);
      line.addAll(List.of("--token-file", flavor.joinToken()));
    }
    line.addAll(List.of("--cluster-reset", "--cluster-reset-restore-path", snapshot));
    return Command.of(line).within(LIMIT.plusSeconds(10));
  }

  /** True if a reset is running. */
  boolean isRunning(NodeShell server) {
    return K3sService.isBusy(server, unit);
  }
}
