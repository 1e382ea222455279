package dev.firedrill.backend.ssh;

import dev.firedrill.backend.remote.MonotonicTimeSource;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.SshAccess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;

/**
 * An SSH server on the loopback interface that runs a real {@code sh}. The user appears to be root,
 * because a program {@code id} in the server's folder says so.
 */
final class TestSshServer implements AutoCloseable {

  static final NodeName NODE = new NodeName("cp-1");

  private final Path folder;
  private final List<KeyPair> hostKeys;
  private final KeyPair userKey;
  private final AtomicInteger sessions = new AtomicInteger();
  private final SshServer server = SshServer.setUpDefaultServer();

  private TestSshServer(Path folder, List<KeyPair> hostKeys, KeyPair userKey) {
    this.folder = folder;
    this.hostKeys = hostKeys;
    this.userKey = userKey;
  }

  /**
   * A server with an elliptic curve host key that accepts one client key. The folder has its files.
   */
  static TestSshServer start(Path folder) throws Exception {
    return start(folder, List.of(elliptic()));
  }

  static TestSshServer start(Path folder, List<KeyPair> hostKeys) throws Exception {
    TestSshServer started = new TestSshServer(folder, hostKeys, elliptic());
    started.start();
    return started;
  }

  private void start() throws Exception {
    Files.createDirectories(folder);
    writeKey(key(), userKey);
    knows(hostKeys.get(0));
    program("id", "echo 0");
    server.setHost("127.0.0.1");
    server.setPort(0);
    server.setKeyPairProvider(KeyPairProvider.wrap(hostKeys));
    server.setPublickeyAuthenticator(
        (user, shown, session) -> KeyUtils.compareKeys(shown, userKey.getPublic()));
    server.setCommandFactory((channel, line) -> new ServedProcess(line, programs()));
    server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
    server.addSessionListener(
        new SessionListener() {
          @Override
          public void sessionCreated(Session session) {
            sessions.incrementAndGet();
          }
        });
    server.start();
    knows(hostKeys.get(0));
  }

  int port() {
    return server.getPort();
  }

  /** The number of connections so far. */
  int sessions() {
    return sessions.get();
  }

  /** Closes all connections at once, like a network failure. */
  void cut() {
    server.getActiveSessions().forEach(session -> session.close(true));
  }

  /** Prints a text before each command from now on, like a .bashrc with an echo. */
  void greets() {
    server.setCommandFactory(
        (channel, line) -> new ServedProcess("printf Welcome; " + line, programs()));
  }

  /** Refuses to forward connections from now on, like sshd with AllowTcpForwarding no. */
  void forwardsNothing() {
    server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
  }

  Path key() {
    return folder.resolve("key");
  }

  Path knownHosts() {
    return folder.resolve("known_hosts");
  }

  /** Makes that key the only known host key of the server. */
  void knows(KeyPair hostKey) throws IOException {
    Files.writeString(
        knownHosts(),
        "[127.0.0.1]:%d %s%n".formatted(port(), PublicKeyEntry.toString(hostKey.getPublic())));
  }

  /** Installs a program that overrides the machine's program with that name. */
  Path program(String name, String script) throws IOException {
    Files.createDirectories(programs());
    Path file = programs().resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  SshConnection connection() {
    return connection(false);
  }

  SshConnection connection(boolean sudo) {
    return new SshConnection(
        NODE, new SshAccess("127.0.0.1", port(), "ops", sudo), key(), knownHosts());
  }

  static SshShell shell(SshConnection connection) {
    return new SshShell(connection, new MonotonicTimeSource());
  }

  static KeyPair elliptic() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    return generator.generateKeyPair();
  }

  static KeyPair rsa() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    return generator.generateKeyPair();
  }

  static void writeKey(Path file, KeyPair pair) throws Exception {
    try (OutputStream out = Files.newOutputStream(file)) {
      OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "test", null, out);
    }
  }

  @Override
  public void close() throws IOException {
    server.stop(true);
  }

  private Path programs() {
    return folder.resolve("programs");
  }
}
