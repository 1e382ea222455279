package dev.firedrill.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.ports.Command;
import dev.firedrill.testing.ScriptedShell;
import org.junit.jupiter.api.Test;

class SecretOutputTest {

  private static final String FILE = "/run/firedrill-secret";

  private final ScriptedShell shell = new ScriptedShell().having(FILE, "key\n".getBytes());

  @Test
  void arguments_are_not_interpreted_by_the_shell() {
    Command command = Command.of("kubectl", "get", "--raw", "/api/v1/namespaces/a; reboot #/pods");
    assertThat(SecretOutput.printedBy(shell, command)).isEqualTo("key");
    assertThat(shell.argvs().get(0))
        .startsWith("sh", "-c", "umask 077; \"$@\" > " + FILE, "sh")
        .endsWith(command.argv().toArray(new String[0]))
        .hasSize(4 + command.argv().size());
  }

  @Test
  void the_file_is_deleted_if_the_command_fails() {
    shell.refusing("sh -c");
    assertThatThrownBy(() -> SecretOutput.printedBy(shell, Command.of("kubectl", "get", "secrets")))
        .isInstanceOf(CommandFailed.class);
    assertThat(shell.has(FILE)).isFalse();
  }

  @Test
  void a_file_that_cannot_be_deleted_is_reported() {
    shell.refusingOnly("rm -f " + FILE).refusingWith("Read-only file system");
    assertThatThrownBy(() -> SecretOutput.printedBy(shell, Command.of("kubectl", "get", "secrets")))
        .isInstanceOf(CommandFailed.class)
        .hasMessageContaining("\"rm -f " + FILE + "\"")
        .hasMessageContaining("Read-only file system");
  }

  @Test
  void the_first_failure_is_reported() {
    shell.refusing("sh -c").refusingOnly("rm -f " + FILE);
    assertThatThrownBy(() -> SecretOutput.printedBy(shell, Command.of("kubectl", "get", "secrets")))
        .isInstanceOf(CommandFailed.class)
        .hasMessageContaining("kubectl get secrets")
        .satisfies(failed -> assertThat(failed.getSuppressed()).hasSize(1));
  }
}
