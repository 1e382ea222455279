package dev.firedrill.backend.ssh;

import dev.firedrill.model.NodeName;
import dev.firedrill.model.SshAccess;
import dev.firedrill.ports.NodeUnreachable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.future.AuthFuture;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.core.CoreModuleProperties;
import org.jspecify.annotations.Nullable;

/**
 * One SSH connection to one machine, shared by all commands. The first command opens it, and a
 * command after a lost connection opens it again. Verifies the machine by its host key and logs in
 * with one private key. Ignores {@code ~/.ssh/config} and SSH agents.
 */
final class SshConnection implements AutoCloseable {

  private static final Duration CONNECT = Duration.ofSeconds(5);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration PROBE = Duration.ofSeconds(20);

  /**
   * The connection is lost after three heartbeats without an answer, whatever time limit a command
   * has.
   */
  private static final Duration HEARTBEAT = Duration.ofSeconds(5);

  private static final int UNANSWERED_HEARTBEATS = 3;

  private final NodeName node;
  private final SshAccess access;
  private final Path key;
  private final HostKeys hostKeys;
  private final Duration answerLimit;
  private final PortForwards forwards;
  private @Nullable SshClient client;
  private @Nullable ClientSession session;

  /** Does not connect yet. */
  SshConnection(NodeName node, SshAccess access, Path key, Path knownHosts) {
    this(node, access, key, knownHosts, PATIENCE);
  }

  /**
   * Does not connect yet.
   *
   * @param answerLimit the time limit for an answer of a server that has accepted the connection
   */
  SshConnection(NodeName node, SshAccess access, Path key, Path knownHosts, Duration answerLimit) {
    this.answerLimit = answerLimit;
    this.forwards = new PortForwards(answerLimit);
    this.node = node;
    this.access = access;
    this.key = key;
    this.hostKeys = new HostKeys(knownHosts, access.host(), access.port());
  }

  NodeName node() {
    return node;
  }

  /**
   * Runs a program as root, to its end.
   *
   * @param doing the operation, for messages
   * @throws NodeUnreachable if the machine is unreachable, or the connection is lost before the
   *     program ends
   * @throws TimeoutException if the program exceeds the limit
   */
  RemoteCommand run(List<String> argv, InputStream input, Duration limit, String doing)
      throws TimeoutException {
    ClientSession open = session(doing);
    try {
      return RemoteCommand.run(open, line(argv), input, limit);
    } catch (IOException e) {
      throw broken(doing, e);
    } catch (InterruptedException e) {
      throw interrupted(doing);
    }
  }

  /**
   * Forwards a port of the local loopback interface to a port of the machine. Returns the same
   * local port in each call.
   *
   * @param host the address at which the program on the machine listens
   * @throws NodeUnreachable if the machine is unreachable, or its SSH server refuses to forward to
   *     that port
   */
  synchronized int forward(String host, int remotePort) {
    String doing = "forwarding a port to its port " + remotePort;
    int local = forwards.localPort(remotePort);
    ClientSession open = session(doing);
    try {
      forwards.open(open, local, host, remotePort);
      return local;
    } catch (IOException e) {
      throw broken(doing, e);
    }
  }

  @Override
  public synchronized void close() {
    SshClient open = client;
    if (open != null) {
      open.stop();
    }
    client = null;
    session = null;
  }

  private synchronized ClientSession session(String doing) {
    ClientSession known = session;
    if (known == null || !known.isOpen()) {
      known = connect(doing);
      session = known;
    }
    return known;
  }

  private ClientSession connect(String doing) {
    ClientSession opened = null;
    hostKeys.ask();
    try {
      opened =
          client()
              .connect(access.user(), access.host(), access.port())
              .verify(CONNECT)
              .getClientSession();
      opened.addPublicKeyIdentity(PrivateKeyFile.read(key));
      authenticate(opened);
      requireRoot(opened, doing);
      return opened;
    } catch (IOException e) {
      abandon(opened);
      throw broken(doing, e);
    } catch (UnresolvedAddressException e) {
      throw broken(doing, new UnknownHostException("unknown host"));
    } catch (RuntimeException e) {
      abandon(opened);
      throw e;
    }
  }

  private void authenticate(ClientSession opened) throws IOException {
    AuthFuture authentication = opened.auth();
    try {
      authentication.verify(answerLimit);
    } catch (IOException e) {
      if (isInterruption(e)) {
        throw e;
      }
      if (!authentication.isDone()) {
        throw new IOException(
            "its SSH server gives no answer within %d ms; check if the machine is overloaded or paused"
                .formatted(answerLimit.toMillis()),
            e);
      }
      if (!hostKeys.refusal().isEmpty()) {
        throw new IOException(hostKeys.refusal(), e);
      }
      throw new IOException(
          "user %s cannot log in with the key %s (%s); add the public key to ~%s/.ssh/authorized_keys on the machine"
              .formatted(access.user(), key, reason(e), access.user()),
          e);
    }
  }

  /**
   * Checks once for each connection that commands run as root, so that no operation fails halfway.
   */
  private void requireRoot(ClientSession opened, String doing) throws IOException {
    try {
      RemoteCommand found =
          RemoteCommand.run(
              opened, line(List.of("id", "-u")), InputStream.nullInputStream(), PROBE);
      String who = new String(found.stdout(), StandardCharsets.UTF_8).strip();
      if (found.exitCode() != 0 || !who.equals("0")) {
        String why = new String(found.stderr(), StandardCharsets.UTF_8).strip();
        throw new IOException(
            "user %s is not root on the machine%s: %s"
                .formatted(
                    access.user(),
                    why.isEmpty() ? "" : " (" + why + ")",
                    access.sudo()
                        ? "allow this user to run all commands with sudo without a password (NOPASSWD: ALL)"
                        : "log in as root, or set \"sudo: true\" in the inventory"));
      }
    } catch (TimeoutException e) {
      throw new IOException("its shell gives no answer within " + PROBE.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      throw interrupted(doing);
    }
  }

  private String line(List<String> argv) {
    Stream<String> user = access.sudo() ? Stream.of("sudo", "-n", "--") : Stream.empty();
    return PosixLine.of(Stream.concat(user, ProxyVariables.removedFor(argv)).toList());
  }

  private SshClient client() {
    SshClient known = client;
    if (known == null) {
      known = SshClient.setUpDefaultClient();
      known.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
      known.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
      known.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
      known.setServerKeyVerifier(hostKeys);
      known.setSignatureFactories(hostKeys.ordered(known.getSignatureFactories()));
      // Without TCP_NODELAY, each of a command's small packets waits 40 ms for the one before it.
      CoreModuleProperties.TCP_NODELAY.set(known, true);
      CoreModuleProperties.IDLE_TIMEOUT.set(known, Duration.ZERO);
      CoreModuleProperties.HEARTBEAT_INTERVAL.set(known, HEARTBEAT);
      CoreModuleProperties.HEARTBEAT_NO_REPLY_MAX.set(known, UNANSWERED_HEARTBEATS);
      known.start();
      client = known;
    }
    return known;
  }

  private static void abandon(@Nullable ClientSession opened) {
    if (opened != null) {
      opened.close(true);
    }
  }

  private RuntimeException broken(String doing, IOException why) {
    return isInterruption(why)
        ? interrupted(doing)
        : new NodeUnreachable(node, doing, access + ": " + reason(why), why);
  }

  private static boolean isInterruption(IOException why) {
    return why instanceof InterruptedIOException && !(why instanceof SocketTimeoutException);
  }

  private CancellationException interrupted(String doing) {
    Thread.currentThread().interrupt();
    return new CancellationException("interrupted while " + doing + " on node " + node);
  }

  private static String reason(Throwable failure) {
    return failure.getMessage() == null ? failure.toString() : failure.getMessage().strip();
  }
}
