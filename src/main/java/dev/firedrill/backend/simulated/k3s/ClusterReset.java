package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.etcd.EtcdFailure;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.etcd.KeyValue;
import dev.firedrill.backend.simulated.etcd.SnapshotFile;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Invocation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Output;
import dev.firedrill.backend.simulated.machine.Tool;
import dev.firedrill.backend.simulated.network.Network;
import dev.firedrill.backend.simulated.pki.Keys;
import dev.firedrill.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code systemd-run ... k3s server --cluster-reset --cluster-reset-restore-path FILE}. Moves the
 * old data away and restores the snapshot as a cluster with one member and a new name. Then starts
 * the member to test it, and reads the bootstrap data that the token encrypts.
 */
public final class ClusterReset implements Tool {

  private static final Duration STARTING = Duration.ofSeconds(2);
  private static final Duration LOOK = Duration.ofMillis(250);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** k3s tests the member 5 s after its start, and allows 5 s for its end. */
  private static final Duration SETTLING = Duration.ofSeconds(10);

  private final Simulation simulation;
  private final Network network;

  /** Resets in that simulation. */
  public ClusterReset(Simulation simulation, Network network) {
    this.simulation = simulation;
    this.network = network;
  }

  @Override
  public Output run(Invocation invocation) {
    List<String> argv = invocation.argv();
    int program = argv.indexOf(Layout.of(invocation.machine()).program());
    if (program < 0 || !argv.contains("--cluster-reset")) {
      return K3s.notSimulated(invocation);
    }
    invocation.time().takes(STARTING);
    try {
      reset(invocation, argv.subList(program, argv.size()));
      return Output.printed(
          "Managed etcd cluster membership has been reset, restart without --cluster-reset flag"
              + " now. Backup and delete ${datadir}/server/db on each peer etcd server and rejoin"
              + " the nodes\n");
    } catch (StartFailed | EtcdFailure failed) {
      return Output.failed(
          "level=fatal msg=\"starting kubernetes: " + failed.getMessage() + "\"\n");
    }
  }

  private void reset(Invocation invocation, List<String> argv) {
    Machine machine = invocation.machine();
    Files files = machine.files();
    Layout layout = Layout.of(machine);
    if (K3s.server(machine).isPresent()) {
      throw new StartFailed("listen tcp 127.0.0.1:2379: bind: address already in use");
    }
    Configuration configuration =
        Configuration.read(files, K3s.option(argv, "--config", layout.config()));
    if (!configuration.server().isEmpty()) {
      throw new StartFailed(
          "cannot perform cluster-reset while server URL is set - remove server from configuration"
              + " before resetting");
    }
    Token token = token(layout, files, argv, configuration);
    String snapshot = K3s.option(argv, "--cluster-reset-restore-path", "");
    byte[] content =
        files
            .read(snapshot)
            .orElseThrow(() -> new StartFailed("etcd: snapshot path does not exist: " + snapshot));
    SnapshotFile.verify(content);
    if (layout == Layout.RKE2) {
      new StaticPods(machine).removeAll();
    }
    if (files.exists(layout.etcd())) {
      files.move(layout.etcd(), layout.etcd() + "-old-" + simulation.now().getEpochSecond());
    }
    String name = Member.newName(machine, simulation);
    List<String> command = new ArrayList<>(Member.command(name, machine));
    command.add("--initial-cluster=" + name + "=" + HostPort.https(machine.address(), 2380));
    files.write(layout.etcdData() + "/snap/db", SnapshotFile.restored(content, command, 0));
    Credentials credentials = new Credentials(machine, new Keys(simulation), simulation.now());
    credentials.makeAuthorities();
    credentials.makeServers(configuration);
    credentials.take(kept(invocation, command, token));
    files.write(layout.token(), token.of(credentials.apiAuthority()).text());
    files.write(layout.agentToken(), token.of(credentials.apiAuthority()).text());
    files.write(layout.resetFlag(), new byte[0]);
  }

  private static Token token(
      Layout layout, Files files, List<String> argv, Configuration configuration) {
    String file = K3s.option(argv, "--token-file", configuration.tokenFile());
    String from = file.isEmpty() ? layout.token() : file;
    return files
        .text(from)
        .map(Token::parse)
        .orElseThrow(() -> new StartFailed("open " + from + ": no such file or directory"));
  }

  /** Starts the member, reads the bootstrap data of the token, and stops the member. */
  private byte[] kept(Invocation invocation, List<String> command, Token token) {
    String[] ended = {""};
    EtcdMember member =
        new EtcdMember(
            simulation,
            network,
            invocation.machine(),
            Installation.etcd(invocation.machine()),
            command,
            why -> ended[0] = why);
    member.start();
    try {
      boolean serves =
          invocation.time().await(() -> !ended[0].isEmpty() || serves(member), LOOK, LIMIT);
      if (!serves || !ended[0].isEmpty()) {
        throw new StartFailed("etcd exited: " + ended[0]);
      }
      Optional<KeyValue> kept = member.get(token.key());
      if (kept.isEmpty()
          && !member.range("/bootstrap/", "/bootstrap/", 0, 0).keyValues().isEmpty()) {
        throw new StartFailed("bootstrap data already found and encrypted with different token");
      }
      invocation.time().takes(SETTLING);
      return kept.map(KeyValue::value)
          .orElseThrow(() -> new StartFailed("no bootstrap data found"));
    } finally {
      if (ended[0].isEmpty()) {
        member.stop();
      }
    }
  }

  private static boolean serves(EtcdMember member) {
    try {
      member.linearizableRead();
      return true;
    } catch (EtcdFailure notYet) {
      return false;
    }
  }
}
