package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.api.ApiServer;
import dev.firedrill.backend.simulated.etcd.EtcdFailure;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.kernel.Recurring;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.network.Address;
import dev.firedrill.backend.simulated.network.Listener;
import dev.firedrill.backend.simulated.network.Unreachable;
import dev.firedrill.backend.simulated.traffic.LoadBalancer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The process of an RKE2 server. It writes static pods, lets machines join at its own port, and
 * saves snapshots.
 */
final class Supervisor implements ServerComponents, Listener {

  private static final Duration BETWEEN_SNAPSHOTS = Duration.ofHours(12);
  private static final int RETAINED = 5;

  private final K3sInstallations installations;
  private final Machine machine;
  private final Node node;
  private final StaticPods pods;
  private @Nullable Recurring schedule;
  private long period;

  Supervisor(K3sInstallations installations, Machine machine, Node node) {
    this.installations = installations;
    this.machine = machine;
    this.node = node;
    this.pods = new StaticPods(machine);
  }

  @Override
  public void startEtcd(List<String> command) {
    node.start();
    pods.add(command);
  }

  @Override
  public Optional<EtcdMember> etcd() {
    return listening(2379, EtcdMember.class);
  }

  @Override
  public void startApiServer(List<String> command) {
    pods.add(command);
  }

  @Override
  public boolean isApiReady() {
    return listening(ApiServer.PORT, ApiServer.class).filter(ApiServer::ready).isPresent();
  }

  @Override
  public void startControllers(List<String> controllerManager, List<String> scheduler) {
    pods.add(controllerManager);
    pods.add(scheduler);
    installations.network().listen(address(LoadBalancer.SUPERVISOR_PORT), this);
    period = currentPeriod();
    schedule =
        installations
            .simulation()
            .every(
                Duration.ofMinutes(1), "rke2 " + machine.name() + ": snapshots", this::saveIfDue);
  }

  @Override
  public boolean serves(Listener listener) {
    return listener == this;
  }

  /** The static pods continue to run. */
  @Override
  public void end() {
    installations.network().close(address(LoadBalancer.SUPERVISOR_PORT), this);
    if (schedule != null) {
      schedule.close();
    }
  }

  /** The default schedule: at 00:00 and 12:00, on the disk of the server. */
  private void saveIfDue() {
    if (period == currentPeriod() || machine.power().paused() || machine.disk().full()) {
      return;
    }
    period = currentPeriod();
    String folder = Layout.RKE2.server() + "/db/snapshots";
    String prefix = folder + "/etcd-snapshot-" + machine.name() + "-";
    try {
      etcd()
          .ifPresent(
              member ->
                  machine
                      .files()
                      .write(prefix + machine.clock().now().getEpochSecond(), member.snapshot()));
    } catch (EtcdFailure | IllegalStateException away) {
      return;
    }
    machine.files().below(folder).stream()
        .filter(file -> file.startsWith(prefix))
        .sorted(Comparator.reverseOrder())
        .skip(RETAINED)
        .forEach(machine.files()::delete);
  }

  private long currentPeriod() {
    return machine.clock().now().getEpochSecond() / BETWEEN_SNAPSHOTS.toSeconds();
  }

  private <T> Optional<T> listening(int port, Class<T> program) {
    try {
      return Optional.of(
          program.cast(installations.network().connect(machine.address(), address(port))));
    } catch (Unreachable away) {
      return Optional.empty();
    }
  }

  private Address address(int port) {
    return new Address(machine.address(), port);
  }
}
