package dev.firedrill.distribution.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.firedrill.commandline.UnexpectedContent;
import dev.firedrill.model.Component;
import dev.firedrill.model.NodeRole;
import dev.firedrill.release.ComponentSettings;
import dev.firedrill.testing.ScriptedShell;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class K3sUpgradeTest {

  private static final String OLD = "k3s version v1.29.4+k3s1 (HEAD)\ngo version go1.26.8\n";
  private static final String NEW = "k3s version v1.30.3+k3s1 (HEAD)\ngo version go1.26.8\n";

  private final ScriptedShell shell =
      new ScriptedShell()
          .answering("systemctl show --property MainPID --value k3s", "105\n")
          .answering("/proc/105/exe --version", OLD);

  @Test
  void a_server_restarts_if_another_release_is_installed() {
    shell.answering("/usr/local/bin/k3s --version", NEW);
    new K3sUpgrade(Flavor.K3S).applyToNode(shell, null);
    assertThat(shell.lines()).contains("systemctl restart k3s");
  }

  @Test
  void a_server_with_the_installed_release_does_not_restart() {
    shell.answering("/usr/local/bin/k3s --version", OLD);
    new K3sUpgrade(Flavor.K3S).applyToNode(shell, null);
    assertThat(shell.lines()).noneMatch(line -> line.startsWith("systemctl restart"));
  }

  @Test
  void restart_agent_always_restarts() {
    shell.answering("/usr/local/bin/k3s --version", OLD);
    new K3sUpgrade(Flavor.K3S).restartAgent(shell);
    assertThat(shell.lines()).contains("systemctl restart k3s");
  }

  @Test
  void additional_flags_are_read_from_the_configuration() {
    String configuration =
        """
        cluster-init: true
        kube-apiserver-arg:
          - feature-gates=SidecarContainers=true
          - profiling=false
        kube-scheduler-arg: v=2
        """;
    shell.having(Flavor.K3S.config(), configuration.getBytes(StandardCharsets.UTF_8));
    String place = "/etc/rancher/k3s/config.yaml on node cp-1";
    assertThat(new K3sUpgrade(Flavor.K3S).settings(shell, NodeRole.CONTROL_PLANE))
        .containsExactly(
            new ComponentSettings(
                "kube-apiserver",
                place,
                Map.of("feature-gates", "SidecarContainers=true", "profiling", "false")),
            new ComponentSettings("kube-scheduler", place, Map.of("v", "2")));
  }

  @Test
  void a_machine_without_k3s_is_reported() {
    shell.refusing("systemctl is-enabled");
    assertThatThrownBy(() -> new K3sUpgrade(Flavor.K3S).restartAgent(shell))
        .isInstanceOf(UnexpectedContent.class)
        .hasMessageContainingAll("node cp-1", "k3s or k3s-agent enabled");
  }

  @Test
  void all_components_have_the_version_of_the_running_process() {
    shell
        .answering("/usr/local/bin/k3s --version", NEW)
        .answering("etcdctl", "[{\"Status\":{\"version\":\"3.5.9\"}}]");
    assertThat(new K3sInventory(Flavor.K3S, true).runningVersions(shell, NodeRole.CONTROL_PLANE))
        .containsEntry(Component.KUBE_APISERVER, "v1.29.4+k3s1")
        .containsEntry(Component.KUBELET, "v1.29.4+k3s1")
        .containsEntry(Component.ETCD, "3.5.9")
        .doesNotContainKey(Component.KUBECTL);
  }

  @Test
  void without_a_process_no_component_runs() {
    ScriptedShell stopped =
        new ScriptedShell()
            .answering("systemctl show --property MainPID --value k3s", "0\n")
            .refusing("etcdctl");
    assertThat(new K3sInventory(Flavor.K3S, true).runningVersions(stopped, NodeRole.CONTROL_PLANE))
        .containsEntry(Component.KUBE_APISERVER, "")
        .containsEntry(Component.ETCD, "");
  }
}
