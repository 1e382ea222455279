package dev.firedrill.operations.hardening;

import dev.firedrill.commandline.AddOnService;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Topology;
import dev.firedrill.operations.core.Operation;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.core.OperationFailed;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/**
 * Runs the engine of kube-router on every node of a rehearsal, because flannel enforces no
 * NetworkPolicies.
 */
public record InstallPolicyEngine() implements Operation {
  private static final String KUBECONFIG =
      """
      clusters: [{name: own, cluster: {server: "https://%s", certificate-authority-data: %s}}]
      users: [{name: own, user: {token: %s}}]
      contexts: [{name: own, context: {cluster: own, user: own}}]
      current-context: own
      """;
  private static final String ACCOUNT =
      """
      apiVersion: v1
      kind: ServiceAccount
      metadata: {name: kube-router, namespace: kube-system}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: kube-router}
      rules: [{apiGroups: ["", networking.k8s.io], resources: [pods, namespaces, nodes, networkpolicies], verbs: [get, list, watch]}]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: kube-router}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kube-router}
      subjects: [{kind: ServiceAccount, name: kube-router, namespace: kube-system}]
      ---
      apiVersion: v1
      kind: Secret
      metadata: {name: kube-router, namespace: kube-system, annotations: {kubernetes.io/service-account.name: kube-router}}
      type: kubernetes.io/service-account-token
      """;

  @Override
  public List<String> changes() {
    return List.of("every node enforces NetworkPolicies");
  }

  @Override
  public String run(OperationContext context) {
    KubernetesClient client = context.cluster().kubernetes().client();

    Path program = program(context);
    VerifyNetwork.apply(client, ACCOUNT);
    Map<String, String> secret =
        context.await(
            new Condition<Map<String, String>>(
                "filled",
                "the token of kube-router",
                () -> {
                  Map<String, String> data =
                      client
                          .secrets()
                          .inNamespace("kube-system")
                          .withName("kube-router")
                          .require()
                          .getData();
                  return data.containsKey("token")
                      ? new Poll.Done<>(data)
                      : new Poll.Pending<>("empty");
                }),
            Duration.ofMinutes(1));
    Topology topology = context.cluster().topology();
    String kubeconfig =
        KUBECONFIG.formatted(
            topology.controlPlaneEndpoint(),
            secret.get("ca.crt"),
            new String(Base64.getDecoder().decode(secret.get("token")), StandardCharsets.UTF_8));
    for (NodeName node : topology.nodes()) {
      context
          .shell(node)
          .write(AddOnService.KUBECONFIG, kubeconfig.getBytes(StandardCharsets.UTF_8), "0600");
      AddOnService.start(
          context.shell(node),
          program,
          "network-policies",
          AddOnService.KUBECONFIG,
          node.value(),
          topology.serviceSubnet());
    }
    return "the engine of kube-router is started on " + topology.nodes();
  }

  static Path program(OperationContext context) {
    return context
        .cluster()
        .releases()
        .addOns()
        .orElseThrow(
            () ->
                new OperationFailed(
                    "installing an add-on",
                    "the machines of a rehearsal",
                    "other machines",
                    "remove this step"));
  }
}
