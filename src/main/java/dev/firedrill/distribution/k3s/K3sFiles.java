package dev.firedrill.distribution.k3s;

import dev.firedrill.commandline.Etcd;
import dev.firedrill.ports.Command;
import java.util.ArrayList;
import java.util.List;

/**
 * The paths of k3s on a machine.
 *
 * @param flavor k3s or RKE2
 * @param program the program that the service starts
 * @param data the folder with all data of k3s
 */
record K3sFiles(Flavor flavor, String program, String data) {

  /** The password with which a machine proves that it owns its node name. */
  static final String NODE_PASSWORD = "/etc/rancher/node/password";

  /** A subcommand of k3s that uses the data. */
  Command command(String... arguments) {
    List<String> line = new ArrayList<>(List.of(program));
    line.addAll(List.of(arguments));
    if (!data.equals(flavor.data())) {
      line.addAll(List.of("--data-dir", data));
    }
    return Command.of(line);
  }

  String server() {
    return data + "/server";
  }

  String agent() {
    return data + "/agent";
  }

  String tls() {
    return server() + "/tls";
  }

  /** If this file exists, the next start renews the serving certificate and deletes the file. */
  String renewListener() {
    return tls() + "/dynamic-cert-regenerate";
  }

  /** The token with which servers join. It also encrypts the join data in etcd. */
  String token() {
    return server() + "/token";
  }

  /** The token with which agents join. */
  String agentToken() {
    return server() + "/agent-token";
  }

  /** Exists with {@code --secrets-encryption}. */
  String encryption() {
    return server() + "/cred/encryption-config.json";
  }

  /** The folder of the datastore. */
  String db() {
    return server() + "/db";
  }

  /** The data, the name and the configuration of the etcd member. */
  String etcd() {
    return db() + "/etcd";
  }

  /** Exists only with etcd. A server with SQLite has the folder above it too. */
  String etcdMember() {
    return etcd() + "/member";
  }

  /** The database of a server without etcd. */
  String sqlite() {
    return db() + "/state.db";
  }

  Etcd.Credentials etcdCredentials() {
    return new Etcd.Credentials(
        tls() + "/etcd/server-ca.crt", tls() + "/etcd/client.crt", tls() + "/etcd/client.key");
  }
}
