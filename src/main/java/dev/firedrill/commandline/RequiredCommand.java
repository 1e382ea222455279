package dev.firedrill.commandline;

import dev.firedrill.ports.Command;
import dev.firedrill.ports.CommandResult;
import dev.firedrill.ports.NodeShell;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs commands that must succeed. */
public final class RequiredCommand {

  private RequiredCommand() {}

  /**
   * Runs the command and returns its output.
   *
   * @throws CommandFailed if the exit code is not 0
   */
  public static String run(NodeShell shell, Command command) {
    CommandResult result = shell.run(command);
    if (!result.succeeded()) {
      throw new CommandFailed(shell.node(), command, result);
    }
    return result.stdout();
  }

  /** True if the file or folder exists on the machine. */
  public static boolean exists(NodeShell shell, String path) {
    return shell.run(Command.of("test", "-e", path)).succeeded();
  }

  /**
   * The content of a file; empty if it does not exist.
   *
   * @throws dev.firedrill.ports.FileNotAccessible if it exists and is not readable
   */
  public static Optional<byte[]> readIfPresent(NodeShell shell, String path) {
    try {
      return Optional.of(shell.read(path));
    } catch (UncheckedIOException missing) {
      // A program can have created the file since the first attempt.
      return exists(shell, path) ? Optional.of(shell.read(path)) : Optional.empty();
    }
  }

  /** Removes a file; no effect if it does not exist. */
  public static Command remove(String path) {
    return Command.of("rm", "-f", path);
  }

  /**
   * Runs an action that needs a temporary file, and removes the file afterwards, also after a
   * failure.
   *
   * @throws CommandFailed if the action succeeded but the file cannot be removed
   */
  public static <T> T removedAfter(NodeShell shell, String path, Supplier<T> use) {
    T result;
    try {
      result = use.get();
    } catch (RuntimeException failed) {
      try {
        run(shell, remove(path));
      } catch (RuntimeException left) {
        failed.addSuppressed(left);
      }
      throw failed;
    }
    run(shell, remove(path));
    return result;
  }

  /**
   * Runs an action with a temporary file that only root can read.
   *
   * @throws CommandFailed if the action succeeded but the file cannot be removed
   */
  public static <T> T withFile(NodeShell shell, String path, byte[] content, Supplier<T> use) {
    shell.write(path, content, "0600");
    return removedAfter(shell, path, use);
  }

  /** Creates a folder and its parents. */
  public static Command makeFolder(String path) {
    return Command.of("mkdir", "-p", path);
  }

  /** Moves a file to another name. */
  public static Command move(String from, String to) {
    return Command.of("mv", "-f", from, to);
  }

  /** Creates a symbolic link, and replaces an existing one. */
  public static Command link(String target, String link) {
    return Command.of("ln", "-sfn", target, link);
  }

  /** Writes a file that only root can read, and creates its folder. */
  public static void writePrivate(NodeShell shell, String path, byte[] content) {
    run(shell, makeFolder(path.substring(0, path.lastIndexOf('/') + 1)));
    shell.write(path, content, "0600");
  }

  /** True if the path is a regular file, or a link to one. */
  public static boolean isFile(NodeShell node, String path) {
    return node.run(Command.of("test", "-f", path)).succeeded();
  }

  /** The paths in a folder whose names match the pattern, sorted; none if the folder is missing. */
  public static Stream<String> list(NodeShell node, String folder, String names) {
    return node.run(Command.of("ls", folder))
        .stdout()
        .lines()
        .filter(name -> name.matches(names))
        .sorted()
        .map(name -> folder + "/" + name);
  }

  /**
   * The regular files in a folder and its subfolders, sorted; none if the folder is missing. Links
   * are followed.
   *
   * @param tests further tests of {@code find}, for example {@code -size -9k}
   * @throws CommandFailed if the machine cannot run {@code find}
   */
  public static Stream<String> below(NodeShell node, String folder, String... tests) {
    List<String> find = new ArrayList<>(List.of("find", "-L", folder, "-type", "f"));
    find.addAll(List.of(tests));
    Command command = Command.of(find);
    CommandResult found = node.run(command);
    // The exit code is 1 for a missing folder, and for a loop of links.
    if (found.exitCode() > 1) {
      throw new CommandFailed(node.node(), command, found);
    }
    return found.stdout().lines().sorted();
  }
}
