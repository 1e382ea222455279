package dev.firedrill.commandline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.testing.ScriptedShell;
import org.junit.jupiter.api.Test;

class RequiredCommandTest {

  @Test
  void aMissingFolderHasNoFiles() {
    assertThat(RequiredCommand.below(new ScriptedShell().refusing("find"), "/etc/cni")).isEmpty();
  }

  @Test
  void aMachineWithoutFindDoesNotHaveEmptyFolders() {
    assertThatThrownBy(() -> RequiredCommand.below(new ScriptedShell().lacking("find"), "/etc/cni"))
        .isInstanceOf(CommandFailed.class)
        .hasMessageContaining("find -L /etc/cni");
  }
}
