package dev.firedrill.operations.upgrade;

import dev.firedrill.model.Component;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.ports.NodeShell;
import dev.firedrill.release.Releases;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Upgrades the etcd member on a machine of its own to the version that belongs to a Kubernetes
 * version, and the kubelet that runs it. kubeadm does not upgrade external etcd. The member
 * restarts once, so all others must be healthy.
 *
 * @param name the machine
 * @param to the Kubernetes version
 */
public record UpgradeEtcd(NodeName name, Version to) implements Operation {

  private static final Duration LIMIT = Duration.ofMinutes(4);

  /** If etcd keeps its version, only time shows that the new kubelet has restarted it. */
  private static final Duration RESTART = Duration.ofSeconds(30);

  @Override
  public Optional<NodeName> node() {
    return Optional.of(name);
  }

  @Override
  public List<String> changes() {
    return List.of(
        "the etcd member on machine %s restarts with the version for %s; its certificates are not renewed"
            .formatted(name, to),
        "machine " + name + " gets the installer, the kubelet and kubectl of " + to);
  }

  @Override
  public String run(OperationContext context) {
    if (!context.cluster().topology().externalEtcd().contains(name)) {
      throw new OperationFailed(
          "upgrading the etcd member on machine " + name,
          "a machine with the role etcd",
          "another role",
          "leave out this step: the upgrade of a control plane node includes its member; nothing was"
              + " changed");
    }
    Version wanted = Releases.known().images(to).etcdVersion();
    Version present = version(context);
    if (wanted.isOlderThan(present)) {
      return "the member on machine %s has %s, which is newer than that for %s"
          .formatted(name, present.number(), to);
    }
    NodeUpgrade.prepare(context, name, to);
    for (Component program : context.distribution().upgrade().nodePrograms()) {
      context.cluster().releases().install(name, program, to);
    }
    NodeShell shell = context.shell(name);
    context
        .distribution()
        .externalEtcd()
        .upgrade(shell, context.cluster().topology().machine(name));
    context.awaitSettled(
        new Condition<>(
            "healthy with version " + wanted.number(),
            "the etcd member on machine " + name,
            () -> {
              Version now = version(context);
              return Poll.when(
                  now.equals(wanted) && context.cluster().etcd().healthy(name),
                  () -> "version " + now.number());
            },
            "read the log of etcd on this machine with crictl logs, correct the cause, then run the"
                + " step again"),
        present.equals(wanted) ? RESTART : Duration.ZERO,
        LIMIT);
    return "the etcd member on machine %s has version %s".formatted(name, wanted.number());
  }

  private Version version(OperationContext context) {
    return Version.parse(context.cluster().etcd().status(name).version());
  }
}
