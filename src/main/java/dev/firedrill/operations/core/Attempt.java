package dev.firedrill.operations.core;

import dev.firedrill.backup.BackupUnusable;
import dev.firedrill.commandline.CommandFailed;
import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.ports.BackupStoreFailed;
import dev.firedrill.ports.CommandTimedOut;
import dev.firedrill.ports.EtcdUnavailable;
import dev.firedrill.ports.FileNotAccessible;
import dev.firedrill.ports.NodeUnreachable;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * The result of an attempt at an operation. A refusal of the cluster is a failed operation. Any
 * other exception is an error of Firedrill and is not caught here.
 */
public sealed interface Attempt {

  /**
   * The operation succeeded.
   *
   * @param detail the result
   */
  record Done(String detail) implements Attempt {}

  /**
   * The operation failed.
   *
   * @param why the reason, for the operator
   */
  record Failed(String why) implements Attempt {}

  /**
   * Runs the operation, and repeats it after errors that are temporary according to {@link
   * TransientRefusal}.
   */
  static Attempt at(Operation operation, OperationContext context) {
    try {
      return new Done(TransientRefusal.run(operation, context));
    } catch (OperationFailed
        | BackupUnusable
        | BackupStoreFailed
        | CommandFailed
        | UnexpectedContent
        | TransientRefusal.Refused
        | CommandTimedOut
        | FileNotAccessible
        | EtcdUnavailable failed) {
      return new Failed(String.valueOf(failed.getMessage()));
    } catch (WaitTimeout late) {
      return new Failed(
          "%s. Next: %s"
              .formatted(
                  String.valueOf(late.getMessage()).replaceFirst("\\.$", ""),
                  late.next().isEmpty()
                      ? "correct this state, then run the step again; it repeats only what is missing"
                      : late.next()));
    } catch (NodeUnreachable silent) {
      return new Failed(
          silent.getMessage()
              + ". Next: repair the connection or the machine; in a scenario, the step replace-machines creates a lost one again");
    } catch (KubernetesClientException refused) {
      return new Failed(ApiRefusal.message(refused));
    }
  }
}
