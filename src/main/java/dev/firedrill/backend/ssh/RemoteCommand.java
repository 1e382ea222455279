package dev.firedrill.backend.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.client.session.ClientSession;

/**
 * The result of a shell command on a machine.
 *
 * @param exitCode its exit code; 128 plus the signal's number if a signal ended it
 * @param stdout its output
 * @param stderr its error output
 */
record RemoteCommand(int exitCode, byte[] stdout, byte[] stderr) {

  private static final Duration OPEN = Duration.ofSeconds(10);
  private static final int SIGNALLED = 128;

  /** Printed before the command, because start files such as .bashrc can print a greeting. */
  private static final String START = "firedrill-output-starts";

  /** The signal names of RFC 4254, section 6.10, with their numbers. */
  private static final Map<String, Integer> SIGNALS =
      Map.ofEntries(
          Map.entry("HUP", 1),
          Map.entry("INT", 2),
          Map.entry("QUIT", 3),
          Map.entry("ILL", 4),
          Map.entry("ABRT", 6),
          Map.entry("FPE", 8),
          Map.entry("KILL", 9),
          Map.entry("USR1", 10),
          Map.entry("SEGV", 11),
          Map.entry("USR2", 12),
          Map.entry("PIPE", 13),
          Map.entry("ALRM", 14),
          Map.entry("TERM", 15));

  /**
   * Runs the command to its end.
   *
   * @param input the command's stdin; this does not close it
   * @throws IOException if the connection is lost before the command ends
   * @throws TimeoutException if the command exceeds the limit
   */
  static RemoteCommand run(ClientSession session, String line, InputStream input, Duration limit)
      throws IOException, TimeoutException, InterruptedException {
    ByteArrayOutputStream stdout = new ByteArrayOutputStream();
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    CountDownLatch closed = new CountDownLatch(1);
    ChannelExec channel = session.createExecChannel("echo " + START + "; " + line);
    try {
      channel.setIn(input);
      channel.setOut(stdout);
      channel.setErr(stderr);
      channel.addCloseFutureListener(future -> closed.countDown());
      open(channel, session);
      if (!closed.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new TimeoutException("the command did not end within " + limit);
      }
      return new RemoteCommand(
          exitCode(channel), afterStart(stdout.toByteArray()), stderr.toByteArray());
    } finally {
      // Tells the server to free the channel; does nothing if it is already closed.
      channel.close(false);
    }
  }

  /** All of the output if the server did not run the line, for example for a locked account. */
  private static byte[] afterStart(byte[] stdout) {
    byte[] start = (START + "\n").getBytes(StandardCharsets.US_ASCII);
    for (int end = start.length; end <= stdout.length; end++) {
      if (Arrays.equals(stdout, end - start.length, end, start, 0, start.length)) {
        return Arrays.copyOfRange(stdout, end, stdout.length);
      }
    }
    return stdout;
  }

  /**
   * Opens the channel. If the server does not answer in time, closes the connection, because a late
   * answer would still run the command.
   */
  private static void open(ChannelExec channel, ClientSession session) throws IOException {
    OpenFuture opening = channel.open();
    try {
      opening.verify(OPEN);
    } catch (IOException e) {
      boolean silent = !opening.isDone();
      session.close(true);
      throw silent && !(e instanceof InterruptedIOException)
          ? new IOException("no answer within " + OPEN.toSeconds() + " s", e)
          : e;
    }
  }

  private static int exitCode(ChannelExec channel) throws IOException {
    Integer status = channel.getExitStatus();
    if (status != null) {
      return status;
    }
    String signal = channel.getExitSignal();
    if (signal == null) {
      throw new IOException(
          "the connection was lost during the command; the command may still run on the machine");
    }
    return SIGNALLED + SIGNALS.getOrDefault(signal, 0);
  }
}
