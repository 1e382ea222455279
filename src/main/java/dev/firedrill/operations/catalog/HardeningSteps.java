package dev.firedrill.operations.catalog;

import dev.firedrill.model.Parameter;
import dev.firedrill.model.ParameterType;
import dev.firedrill.model.StepEffect;
import dev.firedrill.operations.core.StepDefinition;
import dev.firedrill.operations.hardening.AddEncryptionKey;
import dev.firedrill.operations.hardening.ChangeObjects;
import dev.firedrill.operations.hardening.CheckCapacity;
import dev.firedrill.operations.hardening.EnableAuditLog;
import dev.firedrill.operations.hardening.InstallKmsPlugin;
import dev.firedrill.operations.hardening.InstallPolicyEngine;
import dev.firedrill.operations.hardening.RemoveEncryptionKey;
import dev.firedrill.operations.hardening.RewriteSecrets;
import dev.firedrill.operations.hardening.SetPodSecurity;
import dev.firedrill.operations.hardening.UseEncryptionKey;
import dev.firedrill.operations.hardening.VerifyAccess;
import dev.firedrill.operations.hardening.VerifyAuditLog;
import dev.firedrill.operations.hardening.VerifyConnection;
import dev.firedrill.operations.hardening.VerifyEncryption;
import dev.firedrill.operations.hardening.VerifyNetwork;
import dev.firedrill.operations.hardening.VerifyPodSecurity;
import dev.firedrill.review.Permission;
import dev.firedrill.review.PodSecurity;
import java.util.List;

/** The steps that harden a cluster, and their proofs. */
final class HardeningSteps {
  private static final Parameter FILE = new Parameter("file", ParameterType.FILE, true);
  private static final Parameter NAMESPACE =
      new Parameter("namespace", ParameterType.NAMESPACE, true);
  private static final Parameter LEVEL =
      new Parameter("level", ParameterType.TEXT, true, PodSecurity.LEVELS);
  private static final Parameter NAME = text("name");
  private static final Parameter FORCE = flag("force");
  private static final Parameter REFUSED = flag("refused");

  static final List<StepDefinition> ALL =
      List.of(
          new StepDefinition(
              "apply",
              "applies manifests, unless they break a workload",
              List.of(FILE, FORCE),
              a -> new ChangeObjects(a.text("file", ""), false, a.flag("force"))),
          new StepDefinition(
              "delete",
              "deletes the objects of manifests, unless this breaks a workload",
              List.of(FILE, FORCE),
              a -> new ChangeObjects(a.text("file", ""), true, a.flag("force"))),
          new StepDefinition(
              "verify-access",
              "proves that a user may do something, or is refused",
              List.of(
                  text("as"),
                  text("verb"),
                  text("resource"),
                  new Parameter("namespace", ParameterType.NAMESPACE, false),
                  REFUSED),
              StepEffect.READ,
              a ->
                  new VerifyAccess(
                      a.text("as", ""),
                      Permission.of(
                          a.text("verb", ""), a.text("resource", ""), a.text("namespace", "")),
                      a.flag("refused"))),
          new StepDefinition(
              "set-pod-security",
              "lets a namespace warn of pods below a level, or refuse them",
              List.of(NAMESPACE, LEVEL, flag("enforce"), FORCE),
              a ->
                  new SetPodSecurity(
                      a.namespace("namespace"),
                      a.text("level", ""),
                      a.flag("enforce"),
                      a.flag("force"))),
          new StepDefinition(
              "verify-pod-security",
              "proves the level of a namespace, and that it admits its workloads",
              List.of(NAMESPACE, LEVEL),
              StepEffect.READ,
              a -> new VerifyPodSecurity(a.namespace("namespace"), a.text("level", ""))),
          new StepDefinition(
              "install-policy-engine",
              "lets every node enforce NetworkPolicies",
              List.of(),
              a -> new InstallPolicyEngine()),
          new StepDefinition(
              "verify-connection",
              "proves that a workload reaches a Service, or is refused",
              List.of(
                  text("client"),
                  text("service"),
                  new Parameter("port", ParameterType.COUNT, true),
                  REFUSED),
              StepEffect.READ,
              a ->
                  new VerifyConnection(
                      a.text("client", ""),
                      a.text("service", ""),
                      a.count("port", 0),
                      a.flag("refused"))),
          new StepDefinition(
              "verify-network",
              "proves pod network, Services and DNS between all nodes",
              List.of(),
              StepEffect.READ,
              a -> new VerifyNetwork()),
          new StepDefinition(
              "enable-audit-log",
              "lets every API server write an audit log with this policy",
              List.of(FILE, new Parameter("megabytes", ParameterType.COUNT, false)),
              a -> new EnableAuditLog(a.text("file", ""), a.count("megabytes", 100))),
          new StepDefinition(
              "verify-audit-log",
              "proves that a request is logged, without the content of a Secret",
              List.of(flag("absent"), flag("rotated")),
              StepEffect.READ,
              a -> new VerifyAuditLog(a.flag("absent"), a.flag("rotated"))),
          new StepDefinition(
              "install-kms-plugin",
              "starts a KMS v2 plugin for rehearsals",
              List.of(),
              a -> new InstallKmsPlugin()),
          new StepDefinition(
              "add-encryption-key",
              "gives every API server a new key for reading",
              List.of(
                  NAME,
                  new Parameter(
                      "provider",
                      ParameterType.TEXT,
                      false,
                      List.of("secretbox", "aescbc", "kms"))),
              a -> new AddEncryptionKey(a.text("name", ""), a.text("provider", "secretbox"))),
          new StepDefinition(
              "use-encryption-key",
              "lets every API server write Secrets with a key",
              List.of(NAME),
              a -> new UseEncryptionKey(a.text("name", ""))),
          new StepDefinition(
              "rewrite-secrets", "writes every Secret again", List.of(), a -> new RewriteSecrets()),
          new StepDefinition(
              "remove-encryption-key",
              "removes a key that no Secret needs",
              List.of(NAME, FORCE),
              a -> new RemoveEncryptionKey(a.text("name", ""), a.flag("force"))),
          new StepDefinition(
              "verify-encryption",
              "proves that every Secret in etcd has a key",
              List.of(NAME),
              StepEffect.READ,
              a -> new VerifyEncryption(a.text("name", ""))),
          new StepDefinition(
              "check-capacity",
              "checks the room at peak, and without a node or a zone",
              List.of(),
              StepEffect.READ,
              a -> new CheckCapacity()));

  private HardeningSteps() {}

  private static Parameter text(String name) {
    return new Parameter(name, ParameterType.TEXT, true);
  }

  private static Parameter flag(String name) {
    return new Parameter(name, ParameterType.FLAG, false);
  }
}
