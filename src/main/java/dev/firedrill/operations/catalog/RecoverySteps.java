package dev.firedrill.operations.catalog;

import static dev.firedrill.model.ParameterType.DURATION;
import static dev.firedrill.model.ParameterType.FLAG;
import static dev.firedrill.model.ParameterType.NODE;
import static dev.firedrill.model.ParameterType.NODES;
import static dev.firedrill.model.ParameterType.TEXT;
import static dev.firedrill.model.ParameterType.VERSION;

import dev.firedrill.model.Parameter;
import dev.firedrill.model.ParameterType;
import dev.firedrill.model.StepEffect;
import dev.firedrill.model.StepPurpose;
import dev.firedrill.operations.backup.RehearseRestore;
import dev.firedrill.operations.backup.RestoreEtcd;
import dev.firedrill.operations.backup.VerifyBackup;
import dev.firedrill.operations.cluster.InitialiseControlPlane;
import dev.firedrill.operations.cluster.InstallNetwork;
import dev.firedrill.operations.cluster.JoinControlPlane;
import dev.firedrill.operations.cluster.JoinWorker;
import dev.firedrill.operations.cluster.RemoveWebhook;
import dev.firedrill.operations.cluster.StartControlPlane;
import dev.firedrill.operations.cluster.StopControlPlane;
import dev.firedrill.operations.core.StepDefinition;
import dev.firedrill.operations.etcd.ListEtcdMembers;
import dev.firedrill.operations.etcd.RejoinEtcdMember;
import dev.firedrill.operations.etcd.RemoveEtcdMember;
import dev.firedrill.operations.etcd.VerifyEtcd;
import dev.firedrill.operations.etcd.WipeEtcdMember;
import dev.firedrill.operations.node.RestartKubelets;
import java.time.Duration;
import java.util.List;

/** The steps that repair etcd, restore it, and create the nodes of a cluster. */
final class RecoverySteps {

  private static final Parameter ON_NODE = new Parameter("node", NODE, true);

  static final List<StepDefinition> ALL =
      List.of(
          new StepDefinition(
              "list-etcd-members",
              "lists etcd's members, their health and alarms; changes nothing",
              List.of(),
              StepEffect.READ,
              none -> new ListEtcdMembers()),
          new StepDefinition(
              "verify-etcd",
              "verifies the members, alarms and data of etcd",
              List.of(),
              StepEffect.READ,
              none -> new VerifyEtcd()),
          new StepDefinition(
              "remove-etcd-member",
              "removes a member from etcd, unless quorum would be at risk",
              List.of(ON_NODE),
              a -> new RemoveEtcdMember(a.node("node"))),
          new StepDefinition(
              "wipe-etcd-member",
              "stops a removed member and moves its data away",
              List.of(ON_NODE),
              a -> new WipeEtcdMember(a.node("node"))),
          new StepDefinition(
              "rejoin-etcd-member",
              "adds a node to the etcd cluster again",
              List.of(ON_NODE),
              a -> new RejoinEtcdMember(a.node("node"))),
          new StepDefinition(
              "stop-control-plane",
              "stops the control plane and etcd on all nodes",
              List.of(),
              StepPurpose.STOP,
              none -> new StopControlPlane()),
          new StepDefinition(
              "verify-backup",
              "verifies the newest backup set",
              List.of(
                  new Parameter("max-age", DURATION, false),
                  new Parameter("refused", FLAG, false),
                  new Parameter("complete", FLAG, false)),
              StepEffect.READ,
              a ->
                  new VerifyBackup(
                      a.duration("max-age", Duration.ofHours(1)),
                      a.flag("refused"),
                      a.flag("complete"))),
          new StepDefinition(
              "rehearse-restore",
              "restores the newest snapshot into a temporary folder and reads it",
              List.of(),
              StepEffect.READ,
              none -> new RehearseRestore()),
          new StepDefinition(
              "restore-etcd",
              "restores etcd from the newest snapshot on every member",
              List.of(
                  new Parameter("members", NODES, false),
                  new Parameter("new-cluster", FLAG, false),
                  new Parameter("name", TEXT, false),
                  new Parameter("copied", FLAG, false)),
              StepPurpose.RESTORE,
              a ->
                  new RestoreEtcd(
                      a.nodes("members"),
                      a.flag("new-cluster"),
                      a.text("name", ""),
                      a.flag("copied"))),
          new StepDefinition(
              "start-control-plane",
              "starts the control plane on all nodes or some, etcd first",
              List.of(new Parameter("nodes", NODES, false)),
              StepPurpose.START,
              a -> new StartControlPlane(a.nodes("nodes"))),
          new StepDefinition(
              "remove-webhook",
              "deletes a ValidatingWebhookConfiguration",
              List.of(new Parameter("name", TEXT, true)),
              a -> new RemoveWebhook(a.text("name", ""))),
          new StepDefinition(
              "restart-kubelets",
              "restarts the kubelet of every node",
              List.of(),
              none -> new RestartKubelets()),
          new StepDefinition(
              "initialise-control-plane",
              "creates the first control plane node of a new cluster",
              List.of(ON_NODE, new Parameter("version", VERSION, true)),
              a -> new InitialiseControlPlane(a.node("node"), a.version("version"))),
          new StepDefinition(
              "install-network",
              "installs the pod network",
              List.of(),
              none -> new InstallNetwork()),
          new StepDefinition(
              "join-control-plane",
              "joins a machine as a control plane node",
              List.of(
                  ON_NODE,
                  new Parameter(
                      "expired", ParameterType.TEXT, false, List.of("token", "certificate-key"))),
              StepPurpose.JOIN,
              a -> new JoinControlPlane(a.node("node"), a.text("expired", ""))),
          new StepDefinition(
              "join-worker",
              "joins a machine as a worker node",
              List.of(
                  ON_NODE, new Parameter("expired", ParameterType.TEXT, false, List.of("token"))),
              StepPurpose.JOIN,
              a -> new JoinWorker(a.node("node"), a.text("expired", ""))));

  private RecoverySteps() {}
}
