package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Systemctl;
import dev.firedrill.commandline.SystemdUnit;
import dev.firedrill.model.Component;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.NodeShell;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** k3s, or RKE2, which is built from the code of k3s and has the same files under its own name. */
enum Flavor {
  K3S("k3s", "k3s"),
  RKE2("rke2", "rke2-server");

  private final String program;
  private final String serverUnit;

  Flavor(String program, String serverUnit) {
    this.program = program;
    this.serverUnit = serverUnit;
  }

  /** The program, as a part of a release. */
  Component component() {
    return new Component(program);
  }

  /** The configuration folder. */
  String etc() {
    return "/etc/rancher/" + program;
  }

  /** The configuration. The machine image adds its own files in {@code config.yaml.d}. */
  String config() {
    return etc() + "/config.yaml";
  }

  /** The token of this machine. A server needs it again if its data is lost. */
  String joinToken() {
    return etc() + "/firedrill-join-token";
  }

  /** The administrator's kubeconfig on a server. */
  String kubeconfig() {
    return etc() + "/" + program + ".yaml";
  }

  /** The folder with all data unless {@code --data-dir} names another. */
  String data() {
    return "/var/lib/rancher/" + program;
  }

  /** The port on which a server admits other nodes. k3s shares it with the API. */
  int supervisorPort() {
    return this == RKE2 ? K3sConfiguration.SUPERVISOR : 6443;
  }

  K3sService server() {
    return new K3sService(serverUnit);
  }

  K3sService agent() {
    return new K3sService(program + "-agent");
  }

  List<K3sService> services() {
    return List.of(server(), agent());
  }

  /** The enabled service of the machine, if any. Other installers choose other names. */
  Optional<K3sService> service(NodeShell node) {
    return services().stream()
        .filter(each -> node.run(Systemctl.isEnabled(each.unit())).succeeded())
        .findFirst()
        .or(() -> ofAnotherName(node));
  }

  /** A stopped server is disabled, so an enabled service is only preferred. */
  private Optional<K3sService> ofAnotherName(NodeShell node) {
    return node.run(Command.of("ls", "/etc/systemd/system"))
        .stdout()
        .lines()
        .filter(file -> file.matches(program + "[\\w-]+\\.service"))
        .map(file -> new K3sService(file.replace(".service", "")))
        .filter(each -> !services().contains(each))
        .filter(each -> starts(node, each, "server") || starts(node, each, "agent"))
        .max(Comparator.comparing(each -> node.run(Systemctl.isEnabled(each.unit())).succeeded()));
  }

  private boolean starts(NodeShell node, K3sService service, String subcommand) {
    String line = String.join(" ", SystemdUnit.on(node, service.unit()).command());
    return line.matches(".*/" + program + " " + subcommand + "( .*)?");
  }

  /** True if the service starts an agent, whatever its name is. */
  boolean isAgent(NodeShell node, K3sService service) {
    return service.equals(agent()) || starts(node, service, "agent");
  }

  /** The service on a server, also if it is stopped. */
  K3sService server(NodeShell node) {
    return service(node).filter(each -> !each.equals(agent())).orElse(server());
  }

  /** Reads the options. A machine without an enabled service counts as a stopped server. */
  K3sOptions options(NodeShell node) {
    return new K3sOptions(this, node, service(node).orElse(server()).unit());
  }

  /** Reads the paths from the options on a machine. */
  K3sFiles files(NodeShell node) {
    return options(node).files();
  }

  /** The name of the program, which is also a part of many file names. */
  @Override
  public String toString() {
    return program;
  }
}
