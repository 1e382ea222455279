package dev.firedrill.commandline;

import dev.firedrill.model.Version;
import dev.firedrill.ports.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Command lines of kubeadm 1.29 and later; see "kubeadm" in the Kubernetes reference. */
public final class Kubeadm {

  private static final Duration LONG = Duration.ofMinutes(10);

  private Kubeadm() {}

  /**
   * Creates the first control plane and uploads its certificates for the others. It prints neither
   * the token nor the certificate key.
   */
  public static Command init(String configuration) {
    return Command.of(
            "kubeadm",
            "init",
            "--config",
            configuration,
            "--upload-certs",
            "--skip-token-print",
            "--skip-certificate-key-print")
        .within(LONG);
  }

  /** Joins a machine to a cluster. */
  public static Command join(String configuration) {
    return Command.of("kubeadm", "join", "--config", configuration).within(LONG);
  }

  /** Reverts the changes of init or join on this machine. */
  public static Command reset() {
    return Command.of("kubeadm", "reset", "--force").within(Duration.ofMinutes(3));
  }

  /**
   * Reverts the changes of init on this machine, but keeps the etcd data, the etcd member and the
   * certificates.
   *
   * @param nowhere a folder that does not exist; kubeadm would delete the certificates in it
   */
  public static Command resetKeepingState(String nowhere) {
    return Command.of(
            "kubeadm",
            "reset",
            "--force",
            "--skip-phases",
            "remove-etcd-member",
            "--cert-dir",
            nowhere)
        .within(Duration.ofMinutes(3));
  }

  /** Creates a bootstrap token that is valid for 15 minutes, and prints it. */
  public static Command tokenCreate() {
    return Command.of("kubeadm", "token", "create", "--ttl", "15m");
  }

  /** Creates a key for uploaded certificates, and prints it. */
  public static Command certificateKey() {
    return Command.of("kubeadm", "certs", "certificate-key");
  }

  /** Uploads the control plane certificates again, encrypted with the key in the file. */
  public static Command uploadCertificates(String configuration) {
    return Command.of(
        "kubeadm",
        "init",
        "phase",
        "upload-certs",
        "--upload-certs",
        "--skip-certificate-key-print",
        "--config",
        configuration);
  }

  /**
   * Checks an upgrade to that version and prints its steps.
   *
   * @param ignored the preflight checks that only warn
   */
  public static Command upgradePlan(Version to, List<String> ignored) {
    return upgrade(ignored, "plan", to.toString());
  }

  /**
   * Upgrades the first control plane node.
   *
   * @param ignored the preflight checks that only warn
   */
  public static Command upgradeApply(Version to, List<String> ignored) {
    return upgrade(ignored, "apply", to.toString(), "--yes");
  }

  /**
   * Upgrades another control plane node, or the kubelet configuration of a worker node.
   *
   * @param ignored the preflight checks that only warn
   */
  public static Command upgradeNode(List<String> ignored) {
    return upgrade(ignored, "node");
  }

  /** The same upgrade, with the patches in that folder. */
  public static Command withPatches(Command upgrade, String folder) {
    return Command.of(
            Stream.concat(upgrade.argv().stream(), Stream.of("--patches=" + folder))
                .toArray(String[]::new))
        .within(LONG);
  }

  private static Command upgrade(List<String> ignored, String... arguments) {
    List<String> argv = new ArrayList<>(List.of("kubeadm", "upgrade"));
    argv.addAll(List.of(arguments));
    if (!ignored.isEmpty()) {
      argv.add("--ignore-preflight-errors=" + String.join(",", ignored));
    }
    return Command.of(argv.toArray(String[]::new)).within(LONG);
  }

  /** Pulls the container images of the version in that configuration. */
  public static Command pullImages(String configuration) {
    return Command.of("kubeadm", "config", "images", "pull", "--config", configuration)
        .within(LONG);
  }

  /** Prints the version of the installed kubeadm. */
  public static Command version() {
    return Command.of("kubeadm", "version", "--output", "short");
  }

  /**
   * Renews leaf certificates of a control plane node with the CAs on this node.
   *
   * @param name the name of a certificate, or {@code all}
   * @param folder the folder of the certificates
   */
  public static Command renewCertificates(String name, String folder) {
    return Command.of("kubeadm", "certs", "renew", name, "--cert-dir", folder)
        .within(Duration.ofMinutes(3));
  }

  /**
   * Runs one phase of the creation of a cluster.
   *
   * @param phase the words of the phase, for example {@code etcd} and {@code local}
   */
  public static Command initPhase(String configuration, String... phase) {
    List<String> argv = new ArrayList<>(List.of("kubeadm", "init", "phase"));
    argv.addAll(List.of(phase));
    argv.addAll(List.of("--config", configuration));
    return Command.of(argv).within(LONG);
  }

  /** Prints a kubeconfig with a new client certificate for that user and group. */
  public static Command userKubeconfig(String name, String group, String configuration) {
    return Command.of(
        "kubeadm",
        "kubeconfig",
        "user",
        "--client-name",
        name,
        "--org",
        group,
        "--config",
        configuration);
  }
}
