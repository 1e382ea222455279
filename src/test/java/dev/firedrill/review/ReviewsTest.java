package dev.firedrill.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.firedrill.review.Finding.Severity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReviewsTest {
  private final ObjectSet shop = new ObjectSet(objects("shop", "", ""));
  private final Review review = new Review();

  private static List<ApiObject> objects(String file, String old, String changed) {
    try {
      return parse(
          Files.readString(Path.of("clusters/hardening", file + ".yaml")).replace(old, changed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<ApiObject> parse(String yaml) throws IOException {
    return new YAMLMapper()
        .readerFor(ObjectNode.class).<ObjectNode>readValues(yaml).readAll().stream()
            .map(ApiObject::new)
            .toList();
  }

  private String network(String old, String changed) {
    new NetworkReview(shop.after(new ObjectChange(objects("policies", old, changed), List.of())))
        .compare(new NetworkReview(shop), review);
    return review.sentences(Severity.BLOCKER).toString() + review.sentences(Severity.WARNING);
  }

  @Test
  void right_policies_pass() {
    assertThat(network("", "")).isEqualTo("[][]");
  }

  @ParameterizedTest
  @CsvSource({
    "protocol: UDP, protocol: TCP, cannot resolve names",
    "name: kube-system, name: dns, cannot resolve names",
    "port: 8080, port: 80, cannot reach Deployment shop/backend on port 8080",
    "app: backend, app: back, matches no pod"
  })
  void a_mistake_in_a_policy_is_found(String old, String changed, String finding) {
    assertThat(network(old, changed)).contains(finding);
  }

  @ParameterizedTest
  @CsvSource({"configmaps, NOTE", "secrets, BLOCKER", "'', WARNING"})
  void a_lost_permission_blocks_if_it_is_used(String used, Severity severity) {
    ObjectSet before =
        new ObjectSet(
            objects(
                "shop",
                "      containers:",
                "      serviceAccountName: deployer\n      containers:"));
    AuditedRequests log =
        used.isEmpty()
            ? AuditedRequests.NONE
            : new AuditedRequests(
                Map.of(
                    new AuditedRequests.Client("system:serviceaccount:shop:deployer", ""),
                    Set.of(Permission.of("get", used, "shop"))));
    new AccessChange(
            before,
            before.after(new ObjectChange(objects("deployer", "", ""), List.of())),
            log,
            Optional.empty())
        .addTo(review);
    assertThat(review.findings()).extracting(Finding::severity).containsOnly(severity);
  }

  @ParameterizedTest
  @CsvSource({"900m, 0", "1200m, 1", "1600m, 2"})
  void capacity_needs_room_for_the_peak_and_a_lost_node(String cpu, int warnings)
      throws IOException {
    String node =
        "--- {kind: Node, metadata: {name: %s}, status: {allocatable: {cpu: 1, memory: 1Gi, pods: 110}}}%n";
    new CapacityPlan(
            new ObjectSet(
                parse(
                    node.formatted("a")
                        + node.formatted("b")
                        + "--- {kind: Pod, metadata: {name: p}, spec: {containers: [{resources: {requests: {cpu: %s}}}]}}"
                            .formatted(cpu))))
        .addTo(review);
    assertThat(review.sentences(Severity.WARNING)).hasSize(warnings);
  }

  @Test
  void the_api_server_needs_the_pods_of_an_api_service() throws IOException {
    ObjectSet before =
        shop.after(
            new ObjectChange(
                parse(
                    "{kind: APIService, metadata: {name: metrics}, spec: {service: {namespace: shop, name: backend, port: 80}}}"),
                List.of()));
    new NetworkReview(before.after(new ObjectChange(objects("policies", "", ""), List.of())))
        .compare(new NetworkReview(before), review);
    assertThat(review.sentences(Severity.BLOCKER))
        .singleElement()
        .asString()
        .contains("APIService metrics calls it");
  }

  /** From KEDA: several Deployments share one account. */
  @Test
  void a_request_counts_for_the_workload_of_its_pod(@TempDir Path folder) throws IOException {
    ObjectSet before =
        new ObjectSet(
            objects(
                "shop",
                "      containers:",
                "      serviceAccountName: deployer\n      containers:"));
    String event =
        """
        {"verb": "get", "objectRef": {"resource": "%s", "namespace": "shop"}, "user": {
          "username": "system:serviceaccount:shop:deployer",
          "extra": {"authentication.kubernetes.io/pod-name": ["%s-7c8d6b5f94-q4w9z"]}}}
        """;
    Path log =
        Files.writeString(
            folder.resolve("log"),
            event.formatted("secrets", "backend") + event.formatted("configmaps", "frontend"));
    new AccessChange(
            before,
            before.after(new ObjectChange(objects("deployer", "", ""), List.of())),
            AuditedRequests.read(log),
            Optional.empty())
        .addTo(review);
    assertThat(review.sentences(Severity.BLOCKER)).singleElement().asString().contains("backend");
  }

  /** From KEDA: it gives the autoscaler of Kubernetes a role with a wildcard. */
  @ParameterizedTest
  @CsvSource({"kubernetes.io/bootstrapping, BLOCKER", "app, WARNING"})
  void a_controller_needs_only_its_default_roles_for_certain(String label, Severity severity)
      throws IOException {
    String binding =
        "--- {kind: ClusterRoleBinding, metadata: {name: %s, labels: {%s: a}}, roleRef: {kind: ClusterRole, name: %1$s}, subjects: [{kind: User, name: hpa}]}%n";
    String role =
        "--- {kind: ClusterRole, metadata: {name: metrics}, rules: [{apiGroups: [m], resources: [r], verbs: ['%s']}]}%n";
    ObjectSet before =
        new ObjectSet(
            parse(
                binding.formatted("default", "kubernetes.io/bootstrapping")
                    + binding.formatted("metrics", label)
                    + role.formatted("*")));
    ObjectSet after = before.after(new ObjectChange(parse(role.formatted("list")), List.of()));
    new AccessChange(before, after, AuditedRequests.NONE, Optional.empty()).addTo(review);
    assertThat(review.findings()).extracting(Finding::severity).containsExactly(severity);
  }

  @Test
  void a_moved_workload_needs_its_roles() {
    ObjectSet before =
        new ObjectSet(
            objects(
                "shop",
                "      containers:",
                "      serviceAccountName: deployer\n      containers:"));
    ObjectChange move =
        new ObjectChange(
            objects("restricted", "namespace: shop", "namespace: host"),
            objects("restricted", "", ""));
    new AccessChange(before, before.after(move), AuditedRequests.NONE, Optional.empty())
        .addTo(review);
    assertThat(review.sentences(Severity.BLOCKER))
        .hasSize(2)
        .allMatch(each -> each.contains("no role left"));
  }

  /** From ingress-nginx: its Job lists the names for a certificate. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--host=backend,backend.shop.svc | none | 0",
        "--host=backend | none | 1",
        "redis-cli -h backend ping | none | 1",
        "nc -z backend 80 | none | 1",
        "scale backend 3 | none | 0",
        "--host=backend | backend | 0"
      })
  void a_name_is_not_always_a_connection(String argument, String unused, int blockers)
      throws IOException {
    assertThat(
            refused(
                """
     kind: Job
     metadata: {name: certs, namespace: shop, annotations: {firedrill.dev/does-not-call: %s}}
     spec: {template: {spec: {containers: [{args: ["%s"]}]}}}
     """
                    .formatted(unused, argument)))
        .hasSize(blockers);
  }

  /** From Argo CD: all components mount one ConfigMap, and each sees only some of its keys. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[] | '' | 1",
        "[{key: server, path: a}] | a | 1",
        "[{key: profile, path: a}] | '' | 0",
        "[] | profile | 0"
      })
  void only_keys_that_a_pod_can_read_name_a_connection(String items, String subPath, int blockers)
      throws IOException {
    assertThat(
            refused(
                """
     --- {kind: ConfigMap, metadata: {name: all, namespace: shop}, data: {server: "backend:80", profile: "on"}}
     ---
     kind: Job
     metadata: {name: repo, namespace: shop}
     spec:
       template:
         spec:
           containers: [{volumeMounts: [{name: v, subPath: "%s"}]}]
           volumes: [{name: v, configMap: {name: all, items: %s}}]
     """
                    .formatted(subPath, items)))
        .hasSize(blockers)
        .allMatch(each -> each.contains("the key server of its ConfigMap all names Service"));
  }

  @Test
  void an_ingress_controller_needs_the_pods_of_its_routes() throws IOException {
    assertThat(
            refused(
                """
     --- {kind: Ingress, metadata: {name: api, namespace: shop}, spec: {defaultBackend: {service: {name: backend, port: {number: 80}}}}}
     --- {kind: Deployment, metadata: {name: edge, namespace: edge}, spec: {template: {spec: {containers: [{ports: [{containerPort: 80, hostPort: 80}]}]}}}}
     --- {kind: ClusterRole, metadata: {name: edge}, rules: [{apiGroups: [networking.k8s.io], resources: [ingresses/status], verbs: [update]}]}
     --- {kind: ClusterRoleBinding, metadata: {name: edge}, roleRef: {kind: ClusterRole, name: edge}, subjects: [{kind: ServiceAccount, name: default, namespace: edge}]}
     """))
        .singleElement()
        .asString()
        .contains("Ingress shop/api routes to it");
  }

  private List<String> refused(String more) throws IOException {
    new NetworkReview(
            shop.after(new ObjectChange(objects("policies", "", ""), List.of()))
                .after(new ObjectChange(parse(more), List.of())))
        .audit(review);
    return review.sentences(Severity.BLOCKER);
  }
}
