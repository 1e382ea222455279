package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.etcd.EtcdFailure;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.etcd.KeyValue;
import dev.firedrill.backend.simulated.kernel.Recurring;
import dev.firedrill.backend.simulated.kernel.Simulation;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.model.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The etcd member in a server ({@code pkg/etcd}). Its election timeout is 5 s. It joins as a
 * learner. The leader promotes learners every 15 s.
 *
 * <p>A server with SQLite has kine instead, which the API server uses like etcd. It is simulated as
 * a member that stores its keys in SQLite.
 */
final class Member {

  private static final Duration LOOK_AFTER_LEARNERS = Duration.ofSeconds(15);
  private static final Duration BETWEEN_TESTS = Duration.ofSeconds(5);
  private static final int NAME_BYTES = 4;

  /** kine listens at a Unix socket. No other program uses these ports. */
  private static final String KINE = "http://127.0.0.1:1";

  private static final int KINE_PEER = 2;

  private final K3sInstallations installations;
  private final Machine machine;
  private final Layout layout;
  private final Files files;
  private final boolean sqlite;
  private final ServerComponents components;

  private @Nullable Recurring learners;
  private Instant nextTest = Instant.MIN;

  Member(
      K3sInstallations installations,
      Machine machine,
      boolean sqlite,
      ServerComponents components) {
    this.installations = installations;
    this.machine = machine;
    this.layout = Layout.of(machine);
    this.files = machine.files();
    this.sqlite = sqlite;
    this.components = components;
  }

  /** True if the member has data from an earlier start. */
  static boolean isInitialised(Machine machine) {
    return machine.files().exists(Layout.of(machine).etcdData());
  }

  /** Starts with the existing data. */
  void resume() {
    begin("");
  }

  /** Starts a new cluster. */
  void bootstrap() {
    begin("--initial-cluster=" + name() + "=" + peerUrl());
  }

  /**
   * Joins the cluster of another server's member.
   *
   * @return false if the caller must try again
   * @throws StartFailed if another attempt cannot succeed
   */
  boolean join(EtcdMember other) {
    List<String> cluster = new ArrayList<>();
    boolean known = false;
    try {
      for (dev.firedrill.model.EtcdMember each : other.members()) {
        boolean own = each.peerUrls().contains(peerUrl());
        String name = each.name().isEmpty() && own ? name() : each.name();
        known |= own && name.equals(name());
        cluster.add(name + "=" + each.peerUrls().get(0));
        refuseDuplicate(name);
      }
      if (!known) {
        other.add(List.of(peerUrl()), true);
        cluster.add(name() + "=" + peerUrl());
      }
    } catch (EtcdFailure notNow) {
      return false;
    }
    begin("--initial-cluster=" + String.join(",", cluster), "--initial-cluster-state=existing");
    return true;
  }

  private void refuseDuplicate(String name) {
    int hyphen = name.lastIndexOf('-');
    String node = hyphen > 1 ? name.substring(0, hyphen) : name;
    if (!name.equals(name()) && node.equals(machine.name().value())) {
      files.delete(layout.etcdName());
      throw new StartFailed(
          "etcd cluster join failed: duplicate node name found, please use a unique name for this"
              + " node");
    }
  }

  /** The etcd member; empty before its start. */
  Optional<EtcdMember> etcd() {
    return components.etcd();
  }

  /** True if the member is a voter and answers. Tests this every 5 s. */
  boolean isHealthy() {
    Instant now = installations.simulation().now();
    if (now.isBefore(nextTest)) {
      return false;
    }
    nextTest = now.plus(BETWEEN_TESTS);
    try {
      return etcd().stream()
          .flatMap(running -> running.members().stream())
          .anyMatch(
              each ->
                  !each.learner()
                      && each.name().equals(name())
                      && each.peerUrls().contains(peerUrl()));
    } catch (EtcdFailure notYet) {
      return false;
    }
  }

  /**
   * Stores the bootstrap data for joining servers in etcd, under the key of the token.
   *
   * @return false if the caller must try again
   * @throws StartFailed if the data exists for another token
   */
  boolean keep(Token token, byte[] shared) {
    EtcdMember running = etcd().orElseThrow();
    try {
      List<KeyValue> kept = running.range("/bootstrap/", "/bootstrap/", 0, 0).keyValues();
      if (kept.isEmpty()) {
        running.put(token.key(), shared, 0);
      } else if (kept.stream().noneMatch(each -> each.key().equals(token.key()))) {
        throw new StartFailed("bootstrap data already found and encrypted with different token");
      }
      return true;
    } catch (EtcdFailure away) {
      return false;
    }
  }

  /** Ends the promotion of learners. */
  void end() {
    if (learners != null) {
      learners.close();
    }
  }

  private void begin(String... initial) {
    Simulation simulation = installations.simulation();
    List<String> command = new ArrayList<>(sqlite ? kine(name()) : command(name(), machine));
    command.addAll(List.of(initial));
    command.removeIf(String::isEmpty);
    components.startEtcd(command);
    learners =
        simulation.every(
            LOOK_AFTER_LEARNERS,
            "k3s " + machine.name() + ": learners",
            () -> etcd().ifPresent(Member::promote));
  }

  private List<String> kine(String name) {
    return List.of(
        "kine",
        "--name=" + name,
        "--data-dir=" + layout.sqlite(),
        "--advertise-client-urls=" + KINE,
        "--listen-client-urls=" + KINE,
        "--listen-peer-urls=http://127.0.0.1:" + KINE_PEER);
  }

  /** The flags with which the API server of this machine connects. */
  List<String> clientFlags() {
    return sqlite
        ? List.of("--etcd-servers=" + KINE)
        : List.of(
            "--etcd-servers=https://127.0.0.1:2379",
            "--etcd-certfile=" + layout.tls() + "etcd/client.crt",
            "--etcd-cafile=" + layout.tls() + "etcd/server-ca.crt");
  }

  /** With SQLite there is only one server, whose controllers elect no leader. */
  String election() {
    return "--leader-elect=" + !sqlite;
  }

  /** The command line without the options for the initial cluster. */
  static List<String> command(String name, Machine machine) {
    Layout layout = Layout.of(machine);
    String address = machine.address();
    String tls = layout.tls() + "etcd/";
    String client = HostPort.https(address, 2379);
    return List.of(
        "etcd",
        "--name=" + name,
        "--data-dir=" + layout.etcd(),
        "--advertise-client-urls=" + client,
        "--listen-client-urls=https://127.0.0.1:2379," + client,
        "--listen-peer-urls=https://127.0.0.1:2380," + HostPort.https(address, 2380),
        "--heartbeat-interval=500",
        "--election-timeout=5000",
        "--cert-file=" + tls + "server-client.crt",
        "--trusted-ca-file=" + tls + "server-ca.crt",
        "--peer-cert-file=" + tls + "peer-server-client.crt",
        "--peer-trusted-ca-file=" + tls + "peer-ca.crt");
  }

  private static void promote(EtcdMember running) {
    try {
      if (running.status().leaderId() != running.status().memberId()) {
        return;
      }
      for (dev.firedrill.model.EtcdMember each : running.members()) {
        if (each.learner() && !each.name().isEmpty()) {
          running.promote(each.id());
        }
      }
    } catch (EtcdFailure notYet) {
      // The next check follows after one interval.
    }
  }

  private String peerUrl() {
    return sqlite
        ? "http://" + HostPort.of(machine.address(), KINE_PEER)
        : HostPort.https(machine.address(), 2380);
  }

  /** Created with the member's data, and deleted with it. */
  private String name() {
    return sqlite
        ? machine.name().value()
        : files
            .text(layout.etcdName())
            .orElseGet(() -> newName(machine, installations.simulation()));
  }

  static String newName(Machine machine, Simulation simulation) {
    String name =
        machine.name() + "-" + HexFormat.of().formatHex(simulation.random().bytes(NAME_BYTES));
    machine.files().write(Layout.of(machine).etcdName(), name);
    return name;
  }
}
