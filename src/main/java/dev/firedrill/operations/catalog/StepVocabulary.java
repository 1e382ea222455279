package dev.firedrill.operations.catalog;

import static dev.firedrill.model.ParameterType.DURATION;
import static dev.firedrill.model.ParameterType.FLAG;
import static dev.firedrill.model.ParameterType.NODE;
import static dev.firedrill.model.ParameterType.VERSION;

import dev.firedrill.model.Parameter;
import dev.firedrill.model.StepEffect;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.model.Version;
import dev.firedrill.operations.backup.BackUpConfiguration;
import dev.firedrill.operations.backup.BackUpEtcd;
import dev.firedrill.operations.backup.BackUpPki;
import dev.firedrill.operations.cluster.EncryptSecrets;
import dev.firedrill.operations.cluster.VerifyCluster;
import dev.firedrill.operations.core.StepDefinition;
import dev.firedrill.operations.node.AwaitNode;
import dev.firedrill.operations.node.Drain;
import dev.firedrill.operations.node.DrainOptions;
import dev.firedrill.operations.node.Uncordon;
import dev.firedrill.operations.upgrade.LoadImages;
import dev.firedrill.operations.upgrade.PlanUpgrade;
import dev.firedrill.operations.upgrade.Preflight;
import dev.firedrill.operations.upgrade.UpgradeControlPlane;
import dev.firedrill.operations.upgrade.UpgradeFirstControlPlane;
import dev.firedrill.operations.upgrade.UpgradeKubelet;
import dev.firedrill.operations.upgrade.UpgradeWorker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All steps that scenario files, features and the CLI can use. */
public final class StepVocabulary {

  private static final Parameter ON_NODE = new Parameter("node", NODE, true);
  private static final Parameter TO = new Parameter("to", VERSION, true);

  private static final List<StepDefinition> BASE =
      List.of(
          new StepDefinition(
              "preflight",
              "checks everything that an upgrade needs; changes nothing",
              with(
                  DrainOptions.PARAMETERS,
                  TO,
                  new Parameter("destination", VERSION, false),
                  new Parameter("backup-within", DURATION, false)),
              StepEffect.READ,
              a ->
                  new Preflight(
                      a.version("to"),
                      a.version("destination", a.version("to")),
                      a.duration("backup-within", Preflight.ANY_BACKUP),
                      DrainOptions.of(a))),
          new StepDefinition(
              "back-up-etcd",
              "copies a verified snapshot of etcd to the backup set",
              List.of(),
              StepEffect.BACKUP,
              StepPurpose.SNAPSHOT,
              none -> new BackUpEtcd()),
          new StepDefinition(
              "back-up-pki",
              "copies the CAs and service-account keys to the backup set",
              List.of(),
              StepEffect.BACKUP,
              none -> new BackUpPki()),
          new StepDefinition(
              "back-up-configuration",
              "copies the control plane configuration to the backup set",
              List.of(),
              StepEffect.BACKUP,
              none -> new BackUpConfiguration()),
          new StepDefinition(
              "encrypt-secrets",
              "encrypts Secrets in etcd",
              List.of(),
              none -> new EncryptSecrets()),
          new StepDefinition(
              "load-images",
              "copies the container images of a version to every node",
              List.of(TO),
              StepEffect.READ,
              a -> new LoadImages(a.version("to"))),
          new StepDefinition(
              "plan-upgrade",
              "prints the upgrade plan of the installer",
              List.of(TO),
              StepEffect.READ,
              a -> new PlanUpgrade(a.version("to"))),
          new StepDefinition(
              "upgrade-first-control-plane",
              "upgrades the first control plane node",
              List.of(ON_NODE, TO),
              StepPurpose.CLUSTER_UPGRADE,
              a -> new UpgradeFirstControlPlane(a.node("node"), a.version("to"))),
          new StepDefinition(
              "upgrade-control-plane",
              "upgrades another control plane node",
              List.of(ON_NODE, TO),
              StepPurpose.CONTROL_PLANE_UPGRADE,
              a -> new UpgradeControlPlane(a.node("node"), a.version("to"))),
          new StepDefinition(
              "drain",
              "evicts the pods of a node, respecting disruption budgets",
              with(
                  DrainOptions.PARAMETERS,
                  ON_NODE,
                  new Parameter("deadline", DURATION, false),
                  new Parameter("disable-eviction", FLAG, false)),
              StepPurpose.DRAIN,
              a ->
                  new Drain(
                      a.node("node"),
                      a.duration("deadline", Duration.ofMinutes(5)),
                      a.flag("disable-eviction"),
                      DrainOptions.of(a))),
          new StepDefinition(
              "upgrade-worker",
              "upgrades the configuration of a worker node",
              List.of(ON_NODE, TO),
              StepPurpose.WORKER_UPGRADE,
              a -> new UpgradeWorker(a.node("node"), a.version("to"))),
          new StepDefinition(
              "upgrade-kubelet",
              "installs kubelet and kubectl and restarts the kubelet",
              List.of(ON_NODE, TO),
              StepPurpose.KUBELET_UPGRADE,
              a -> new UpgradeKubelet(a.node("node"), a.version("to"))),
          new StepDefinition(
              "uncordon",
              "lets pods be scheduled on a node again",
              List.of(ON_NODE),
              StepPurpose.UNCORDON,
              a -> new Uncordon(a.node("node"))),
          new StepDefinition(
              "await-node",
              "waits until a node works at a version",
              List.of(ON_NODE, TO),
              StepEffect.READ,
              StepPurpose.NODE_CHECK,
              a -> new AwaitNode(a.node("node"), a.version("to"))),
          new StepDefinition(
              "verify-cluster",
              "verifies versions, nodes, system pods, DNS and etcd",
              List.of(
                  TO,
                  new Parameter("kubelets", VERSION, false),
                  new Parameter("workers", VERSION, false)),
              StepEffect.READ,
              StepPurpose.CLUSTER_CHECK,
              a -> {
                Version kubelets = a.version("kubelets", a.version("to"));
                return new VerifyCluster(a.version("to"), kubelets, a.version("workers", kubelets));
              }));

  private static final List<StepDefinition> STEPS =
      Stream.of(
              BASE,
              RecoverySteps.ALL,
              EtcdUpkeepSteps.ALL,
              ScheduleSteps.ALL,
              CertificateSteps.ALL,
              RebuildSteps.ALL,
              ClockSteps.ALL,
              HardeningSteps.ALL)
          .flatMap(List::stream)
          .toList();

  private StepVocabulary() {}

  private static List<Parameter> with(List<Parameter> shared, Parameter... own) {
    return Stream.concat(Stream.of(own), shared.stream()).toList();
  }

  /** All steps, in the order of the overview. */
  public static List<StepDefinition> steps() {
    return STEPS;
  }

  /** The step with that name. */
  public static Optional<StepDefinition> find(String name) {
    return STEPS.stream().filter(step -> step.name().equals(name)).findFirst();
  }
}
