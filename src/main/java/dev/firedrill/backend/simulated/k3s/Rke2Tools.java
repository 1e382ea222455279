package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.machine.Container;
import dev.firedrill.backend.simulated.machine.Containers;
import dev.firedrill.backend.simulated.machine.Invocation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Output;
import dev.firedrill.backend.simulated.machine.Tool;
import java.time.Duration;
import java.util.Map;

/** The programs that find and end the containers of RKE2 without containerd. */
public final class Rke2Tools {

  private static final int NAME_LENGTH = 15;
  private static final int FIRST_PID = 9000;

  private Rke2Tools() {}

  /** The programs, by name. */
  public static Map<String, Tool> all() {
    return Map.of(
        Layout.RKE2.program() + "-killall.sh",
        Rke2Tools::killAll,
        "pgrep",
        Rke2Tools::processes,
        "pkill",
        Rke2Tools::processes);
  }

  private static Output killAll(Invocation invocation) {
    Machine machine = invocation.machine();
    Layout.RKE2.units().forEach(machine.units()::stop);
    machine.containers().running().forEach(each -> machine.containers().kill(each, "killed"));
    new StaticPods(machine).removeAll();
    invocation.time().takes(Duration.ofSeconds(1));
    return Output.printed("");
  }

  private static Output processes(Invocation invocation) {
    if (!String.join(" ", invocation.argv()).matches("(pgrep -x -[al]|pkill -KILL -x) \\S+")) {
      return K3s.notSimulated(invocation);
    }
    Containers containers = invocation.machine().containers();
    boolean kills = invocation.argument(0).equals("pkill");
    StringBuilder found = new StringBuilder();
    for (Container each : containers.running()) {
      String name =
          each.spec().name().substring(0, Math.min(NAME_LENGTH, each.spec().name().length()));
      if (name.matches(invocation.argument(3))) {
        found.append(FIRST_PID + containers.all().indexOf(each)).append(" " + name + "\n");
        if (kills) {
          containers.kill(each, "killed");
        }
      }
    }
    return new Output(found.isEmpty() ? 1 : 0, kills ? "" : found.toString(), "");
  }
}
