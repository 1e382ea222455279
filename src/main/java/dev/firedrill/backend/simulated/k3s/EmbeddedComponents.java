package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.api.ApiServer;
import dev.firedrill.backend.simulated.control.ControlPrograms;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.machine.ContainerSpec;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Program;
import dev.firedrill.backend.simulated.network.Listener;
import dev.firedrill.model.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The components in the process of a k3s server. If one of them exits, the process ends. */
final class EmbeddedComponents implements ServerComponents {

  private static final String REMOVED = "permanently removed";

  private final K3sInstallations installations;
  private final Machine machine;
  private final Version version;
  private final Consumer<String> ended;
  private final List<Program> programs = new ArrayList<>();
  private @Nullable EtcdMember etcd;
  private @Nullable ApiServer api;

  EmbeddedComponents(K3sInstallations installations, Machine machine, Consumer<String> ended) {
    this.installations = installations;
    this.machine = machine;
    this.version = Objects.requireNonNull(machine.programs().get(Layout.K3S.component()));
    this.ended = ended;
  }

  @Override
  public void startEtcd(List<String> command) {
    etcd =
        new EtcdMember(
            installations.simulation(),
            installations.network(),
            machine,
            Installation.etcd(machine),
            command,
            this::etcdEnded);
    etcd.start();
  }

  /** A removed member does not end the k3s process. The next start deletes its data. */
  private void etcdEnded(String why) {
    if (why.contains(REMOVED)) {
      machine.files().write(Layout.K3S.tombstone(), new byte[0]);
    } else {
      ended.accept("etcd exited: " + why);
    }
  }

  @Override
  public Optional<EtcdMember> etcd() {
    return Optional.ofNullable(etcd);
  }

  @Override
  public void startApiServer(List<String> command) {
    api =
        new ApiServer(
            installations.simulation(),
            installations.network(),
            machine,
            version,
            command,
            why -> ended.accept("apiserver exited: " + why));
    api.start();
  }

  @Override
  public boolean isApiReady() {
    return api != null && api.ready();
  }

  @Override
  public void startControllers(List<String> controllerManager, List<String> scheduler) {
    ControlPrograms control =
        new ControlPrograms(
            installations.simulation(), installations.network(), installations.clients());
    programs.add(
        control.controllerManager(
            machine,
            spec(controllerManager),
            why -> ended.accept("controller-manager exited: " + why)));
    programs.add(
        control.scheduler(
            machine, spec(scheduler), why -> ended.accept("scheduler exited: " + why)));
  }

  private ContainerSpec spec(List<String> command) {
    return new ContainerSpec(
        "", "", "", command.get(0), command.get(0), command, machine.address());
  }

  @Override
  public boolean serves(Listener listener) {
    return listener == api;
  }

  /** Kills etcd at once; a leader does not transfer its leadership. */
  @Override
  public void end() {
    programs.forEach(Program::kill);
    if (api != null) {
      api.stop();
    }
    etcd().ifPresent(EtcdMember::kill);
  }
}
