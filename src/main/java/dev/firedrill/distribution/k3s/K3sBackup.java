package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.Etcd;
import dev.firedrill.commandline.RequiredCommand;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.distribution.Backup;
import dev.firedrill.distribution.ReferencedFiles;
import dev.firedrill.distribution.Snapshot;
import dev.firedrill.model.HostPort;
import dev.firedrill.model.NodeRole;
import dev.firedrill.model.Sha256;
import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.ports.NodeShell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Backups as in "Backup and Restore" of the k3s documentation. They include the token: it encrypts
 * the join data in etcd, including the CAs, so a snapshot is useless without it.
 */
class K3sBackup implements Backup {

  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String NAME = "snapshot";
  private static final String REFUSED = "Internal error occurred: etcd-snapshot error";
  private static final String SERVICE_KEY = "/service.key";

  /** k3s uses this file without an option. */
  private static final String CREDENTIAL_PROVIDERS =
      "/var/lib/rancher/credentialprovider/config.yaml";

  private final Flavor flavor;

  K3sBackup(Flavor flavor) {
    this.flavor = flavor;
  }

  @Override
  public Snapshot saveSnapshot(NodeShell controlPlane) {
    K3sOptions options = flavor.options(controlPlane);
    String folder = emptyFolder(controlPlane, options.files());
    save(controlPlane, options, folder);
    // k3s adds the node name and the time to the file name. The folder contains only this file.
    String saved = RequiredCommand.run(controlPlane, Command.of("ls", folder)).strip();
    String file = folder + "/" + saved;
    String status =
        RequiredCommand.run(controlPlane, Command.of(Etcd.snapshotStatus(file)).within(LIMIT));
    return Snapshot.parse(controlPlane.node(), file, status);
  }

  /** Creates the folder for the snapshot, which contains Secrets. */
  static String emptyFolder(NodeShell controlPlane, K3sFiles paths) {
    String folder = paths.db() + "/firedrill";
    RequiredCommand.run(controlPlane, Command.of("rm", "-rf", folder));
    RequiredCommand.run(controlPlane, Command.of("mkdir", "-p", "-m", "0700", folder));
    return folder;
  }

  /** k3s may refuse the snapshot for a short time. The exception then permits a retry. */
  private void save(NodeShell server, K3sOptions options, String folder) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "etcd-snapshot",
                "save",
                "--name",
                NAME,
                "--etcd-snapshot-dir",
                folder,
                "--etcd-snapshot-compress=false",
                "--etcd-s3=false"));
    ownServer(server, options).ifPresent(arguments::add);
    Command save = options.files().command(arguments.toArray(String[]::new)).within(LIMIT);
    CommandResult result = server.run(save);
    if (!result.succeeded()) {
      CommandFailed failed = new CommandFailed(server.node(), save, result);
      throw result.stderr().contains(REFUSED) || result.stdout().contains(REFUSED)
          ? new EtcdUnavailable(String.valueOf(failed.getMessage()), failed)
          : failed;
    }
  }

  /**
   * The flag that sends the request to this server; empty if k3s does so by itself. Otherwise
   * v1.29.4 asks the server that this one joined, or a loopback address on which it does not
   * listen. Later releases renamed the flag, and earlier ones ask no server.
   */
  private Optional<String> ownServer(NodeShell server, K3sOptions options) {
    Optional<String> bound = options.value("bind-address").filter(ip -> !ip.matches("[0.:]+"));
    if (bound.isEmpty() && options.value(K3sOptions.SERVER).isEmpty()) {
      return Optional.empty();
    }
    String help = server.run(options.files().command("etcd-snapshot", "save", "--help")).stdout();
    String url = HostPort.https(bound.orElse("127.0.0.1"), flavor.supervisorPort());
    return Stream.of("--etcd-server", "--server")
        .filter(flag -> help.contains(flag + " "))
        .findFirst()
        .filter(flag -> bound.isPresent() || flag.equals("--server"))
        .map(flag -> flag + "=" + url);
  }

  @Override
  public List<String> identity(NodeShell node) {
    K3sFiles paths = flavor.files(node);
    List<String> files = new ArrayList<>(List.of(paths.token(), paths.agentToken()));
    for (String authority :
        List.of("client-ca", "server-ca", "request-header-ca", "etcd/server-ca", "etcd/peer-ca")) {
      files.add(paths.tls() + "/" + authority + ".crt");
      files.add(paths.tls() + "/" + authority + ".key");
    }
    files.add(paths.tls() + SERVICE_KEY);
    return files;
  }

  @Override
  public List<String> serviceAccountKeys() {
    return List.of(SERVICE_KEY);
  }

  @Override
  public List<String> joinTokens() {
    return List.of("/server/token");
  }

  @Override
  public SortedMap<String, byte[]> configuration(NodeShell controlPlane, NodeRole role) {
    K3sOptions options = flavor.options(controlPlane);
    K3sFiles files = options.files();
    List<String> paths = new ArrayList<>(options.sources());
    paths.add(files.encryption());
    options.inputs(role).forEach(paths::add);
    options.named().forEach(paths::add);
    paths.add(CREDENTIAL_PROVIDERS);
    options
        .pathsIn("config-dir")
        .flatMap(folder -> RequiredCommand.below(controlPlane, folder))
        .forEach(paths::add);
    SortedMap<String, byte[]> found =
        new TreeMap<>(ReferencedFiles.read(paths.stream(), ReferencedFiles.on(controlPlane)));
    for (String keys : options.pathsIn("encryption-provider-config").toList()) {
      if (!found.containsKey(keys)) {
        throw UnexpectedContent.on(
            controlPlane.node(),
            keys,
            "the encryption configuration, without which the Secrets in a backup cannot be read",
            "no such file",
            "restore the file, then back up again");
      }
    }
    // k3s also applies the manifests in subfolders, and follows links.
    Stream.concat(
            Stream.of(
                    files.server() + "/manifests",
                    files.server() + "/static",
                    files.agent() + "/pod-manifests")
                .flatMap(folder -> RequiredCommand.below(controlPlane, folder)),
            RequiredCommand.below(controlPlane, files.agent() + "/etc/containerd")
                .filter(path -> path.endsWith(".tmpl")))
        .forEach(path -> found.put(path, controlPlane.read(path)));
    return found;
  }

  @Override
  public List<String> missingFrom(Map<String, byte[]> configuration, NodeRole role) {
    // The unit file alone can contain all options.
    return configuration.isEmpty() ? List.of(flavor.config()) : List.of();
  }

  @Override
  public Optional<String> encryptionConfiguration(Map<String, byte[]> configuration) {
    return Optional.empty();
  }

  @Override
  public String mark(NodeShell controlPlane) {
    return RequiredCommand.readIfPresent(
            controlPlane, flavor.files(controlPlane).tls() + SERVICE_KEY)
        .map(Sha256::hex)
        .orElse("");
  }
}
