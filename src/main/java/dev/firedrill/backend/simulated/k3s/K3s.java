package dev.firedrill.backend.simulated.k3s;

import dev.firedrill.backend.simulated.etcd.EtcdFailure;
import dev.firedrill.backend.simulated.etcd.EtcdMember;
import dev.firedrill.backend.simulated.machine.Files;
import dev.firedrill.backend.simulated.machine.Invocation;
import dev.firedrill.backend.simulated.machine.Machine;
import dev.firedrill.backend.simulated.machine.Output;
import dev.firedrill.backend.simulated.machine.Tool;
import dev.firedrill.backend.simulated.machine.UnitProcess;
import dev.firedrill.model.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The program k3s or rke2 for operators: version, etcd snapshots and certificates. */
public final class K3s implements Tool {

  private static final Duration UNPACKING = Duration.ofMillis(150);
  private static final Duration SAVING = Duration.ofMillis(1200);
  private static final String NO_SUCH_FILE = ": No such file or directory\n";

  /** Interprets the argument vector. */
  public K3s() {}

  @Override
  public Output run(Invocation invocation) {
    Layout layout = Layout.of(invocation.machine());
    Version version = invocation.machine().programs().get(layout.component());
    if (version == null) {
      return new Output(127, "", layout.program() + NO_SUCH_FILE);
    }
    invocation.time().takes(UNPACKING);
    List<String> argv = invocation.argv();
    if (argv.size() == 2 && argv.get(1).equals("--version")) {
      return version(layout.toString(), version);
    }
    if (argv.size() == 3 && argv.subList(1, 3).equals(List.of("certificate", "rotate"))) {
      rotate(layout, invocation.machine().files());
      return Output.printed("");
    }
    if (argv.size() > 2 && argv.subList(1, 3).equals(List.of("etcd-snapshot", "save"))) {
      return save(invocation);
    }
    return notSimulated(invocation);
  }

  /**
   * {@code /proc/PID/exe --version}: the version of the running program, whatever version is on the
   * disk.
   */
  public static Output ofProcess(Invocation invocation) {
    if (invocation.argv().size() != 2 || !invocation.argument(1).equals("--version")) {
      return notSimulated(invocation);
    }
    String file = invocation.argument(0);
    return Layout.of(invocation.machine())
        .units()
        .flatMap(unit -> invocation.machine().units().process(unit).stream())
        .filter(process -> file.equals("/proc/" + process.pid() + "/exe"))
        .map(UnitProcess::version)
        .findFirst()
        .map(version -> version("exe", version))
        .orElseGet(() -> new Output(127, "", file + NO_SUCH_FILE));
  }

  /**
   * A program that uses the containerd of k3s. This containerd ends with k3s, while containers
   * continue.
   */
  public static Tool askingContainerd(Tool program) {
    return invocation ->
        Layout.of(invocation.machine()).units().anyMatch(invocation.machine().units()::isActive)
            ? program.run(invocation)
            : Output.failed(
                "level=fatal msg=\"validate service connection: validate CRI v1 runtime API for"
                    + " endpoint \\\"unix:///run/k3s/containerd/containerd.sock\\\": connect:"
                    + " connection refused\"\n");
  }

  /** The running server on the machine; empty if there is none. */
  static Optional<Server> server(Machine machine) {
    return machine
        .units()
        .find(Layout.of(machine).serverUnit())
        .filter(Process.class::isInstance)
        .flatMap(unit -> ((Process) unit).role())
        .map(Server.class::cast);
  }

  private static Output save(Invocation invocation) {
    Machine machine = invocation.machine();
    Layout layout = Layout.of(machine);
    List<String> argv = invocation.argv();
    if (argv.contains("--help")) {
      return Output.printed("   --etcd-server value, -s value\n");
    }
    Optional<EtcdMember> member = server(machine).filter(Server::isUp).flatMap(Server::etcd);
    if (member.isEmpty()) {
      return fatal("Get \"https://127.0.0.1:6443/db/info\": connect: connection refused");
    }
    if (machine.files().exists(layout.sqlite())
        || !argv.contains("--etcd-snapshot-compress=false")) {
      return notSimulated(invocation);
    }
    invocation.time().takes(SAVING);
    if (machine.disk().full()) {
      return fatal("no space left on device");
    }
    String name =
        "%s-%s-%d"
            .formatted(
                option(argv, "--name", "on-demand"),
                machine.name(),
                invocation.time().now().getEpochSecond());
    String folder = option(argv, "--etcd-snapshot-dir", layout.server() + "/db/snapshots");
    try {
      machine.files().write(folder + "/" + name, member.get().snapshot());
    } catch (EtcdFailure | IllegalStateException away) {
      return fatal("Internal error occurred: etcd-snapshot error: " + away.getMessage());
    }
    return Output.printed("");
  }

  private static Output fatal(String why) {
    return Output.failed("FATA[0000] Error: " + why + "\n");
  }

  static String option(List<String> argv, String name, String otherwise) {
    int at = argv.indexOf(name);
    return at >= 0 && at + 1 < argv.size() ? argv.get(at + 1) : otherwise;
  }

  /** The output starts with the name of the called program. */
  private static Output version(String called, Version version) {
    return Output.printed(
        "%s version %s (simulated)\ngo version go1.21.9\n".formatted(called, version));
  }

  static Output notSimulated(Invocation invocation) {
    return new Output(127, "", "not simulated: " + invocation.line() + "\n");
  }

  /**
   * {@code k3s certificate rotate}: deletes all leaf certificates. The next start creates new ones.
   */
  private static void rotate(Layout layout, Files files) {
    for (String folder : List.of(layout.tls(), layout.agent() + "/")) {
      files.below(folder).stream().filter(K3s::isOfLeaf).forEach(files::delete);
    }
    if (files.exists(layout.tls() + Credentials.KEY_OF_ACCOUNTS)) {
      files.write(layout.renewListener(), new byte[0]);
    }
  }

  private static boolean isOfLeaf(String file) {
    String name = file.substring(file.lastIndexOf('/') + 1);
    return (name.endsWith(".crt") || name.endsWith(".key"))
        && !name.endsWith("-ca.crt")
        && !name.endsWith("-ca.key")
        && !name.equals(Credentials.KEY_OF_ACCOUNTS);
  }
}
