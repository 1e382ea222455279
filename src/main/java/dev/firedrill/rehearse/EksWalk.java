package dev.firedrill.rehearse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.firedrill.model.NodeGroupUpdate;
import dev.firedrill.model.NodeName;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.NodeObjects;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.operations.node.PodRemoval;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.Nodes;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.Finding;
import dev.firedrill.review.Finding.Severity;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Updates add-ons and replaces nodes as in "Understand each phase of node updates" of the EKS User
 * Guide.
 */
record EksWalk(
    OperationContext context,
    NodeWalk walk,
    Findings findings,
    EksUpdates updates,
    Version to,
    Consumer<String> progress) {

  /** Returns the old nodes in the order of their drains. */
  List<DrainedNode> upgrade(ClusterObjects cluster, List<ApiObject> nodes) {
    List<ApiObject> fargate = nodes.stream().filter(EksUpdates::isFargate).toList();
    List<Pod> onFargate = pods(fargate).toList();
    cluster.objects().stream()
        .filter(
            each ->
                each.title()
                    .matches(
                        "(Deployment|DaemonSet) kube-system/(aws-node|coredns|kube-proxy|ebs-csi-(controller|node))"))
        // Only AWS can place such pods.
        .filter(
            each ->
                onFargate.stream()
                    .noneMatch(pod -> pod.getMetadata().getName().startsWith(each.name() + "-")))
        .forEach(this::addOn);
    List<DrainedNode> drained = new ArrayList<>();
    Map<String, List<ApiObject>> groups =
        nodes.stream()
            .filter(node -> !EksUpdates.isFargate(node))
            .collect(Collectors.groupingBy(EksUpdates::group, TreeMap::new, Collectors.toList()));
    List<ApiObject> own = groups.remove("");
    groups.forEach((name, members) -> drained.addAll(managed(name, members)));
    if (own != null) {
      add(
          Severity.WARNING,
          "Nodes without a managed node group",
          "no update of a node group upgrades "
              + ObjectSet.some(own.stream().map(ApiObject::name).toList()),
          "replace them yourself, or check that Karpenter does; the rehearsal starts new nodes first");
      drained.addAll(replace("self-managed", own, new NodeGroupUpdate(1, false), findings::add));
    }
    if (!fargate.isEmpty()) {
      add(
          Severity.NOTE,
          "Pods on Fargate",
          "keep their old kubelet until they restart: "
              + ObjectSet.some(pods(fargate).map(PodRemoval::name).toList()),
          "restart them after the control plane; \"firedrill eks upgrade\" evicts them one at a time");
      drained.addAll(replace("Fargate", fargate, new NodeGroupUpdate(1, false), findings::add));
    }
    return drained;
  }

  private void addOn(ApiObject object) {
    client()
        .genericKubernetesResources("apps/v1", object.kind())
        .inNamespace(object.namespace())
        .withName(object.name())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"firedrill.dev/for\":\"%s\"}}}}}"
                .formatted(to));
    try {
      context.await(
          new Condition<>("updated", object.title(), () -> rolledOut(object)),
          Duration.ofSeconds(30 + 2L * context.cluster().topology().nodes().size()));
      progress.accept("add-on %s: updated".formatted(object.name()));
    } catch (WaitTimeout stuck) {
      add(
          Severity.BLOCKER,
          object.title(),
          "the update of this add-on does not end: " + stuck.lastState(),
          "check its update strategy, and make room for its new pods");
    }
  }

  private Poll<Boolean> rolledOut(ApiObject object) {
    ApiObject now =
        ApiObject.parse(
            client()
                .raw(
                    "/apis/apps/v1/namespaces/kube-system/%ss/%s"
                        .formatted(object.kind().toLowerCase(Locale.ROOT), object.name())));
    List<Integer> counts =
        (object.is("Deployment")
                ? Stream.of("replicas", "updatedReplicas", "readyReplicas")
                : Stream.of("desiredNumberScheduled", "updatedNumberScheduled", "numberReady"))
            .map(field -> now.status().path(field).asInt())
            .toList();
    return Poll.when(
        now.status().path("observedGeneration").equals(now.metadata().path("generation"))
            && Set.copyOf(counts).size() == 1,
        () -> "of %d pods, %d are new and %d are ready".formatted(counts.toArray()));
  }

  private List<DrainedNode> managed(String name, List<ApiObject> nodes) {
    long limit = NodeGroupUpdate.EVICTION_LIMIT.toSeconds();
    String end =
        updates.force()
            ? ". After 15 min, the forced update deletes the pods"
            : ". After 15 min, EKS ends the update of the node group with PodEvictionFailure";
    Severity severity = updates.force() ? Severity.WARNING : Severity.BLOCKER;
    pods(nodes)
        .filter(pod -> pod.getSpec().getTerminationGracePeriodSeconds() > limit)
        .forEach(
            pod ->
                add(
                    Severity.WARNING,
                    NodeWalk.workload(pod).isEmpty()
                        ? "Pod " + PodRemoval.name(pod)
                        : NodeWalk.workload(pod),
                    "a pod may take %d s to end%s"
                        .formatted(pod.getSpec().getTerminationGracePeriodSeconds(), end),
                    "check that its pods end sooner"));
    List<DrainedNode> drained =
        replace(
            "node group " + name,
            nodes,
            updates.of(name, nodes.size()),
            found ->
                findings.add(
                    new Finding(
                        severity,
                        found.object(),
                        found.problem() + end,
                        found.seen() + " in node group " + name,
                        found.cure())));
    drained.stream()
        .filter(node -> node.drainSeconds() > limit)
        .forEach(
            node ->
                add(
                    Severity.WARNING,
                    "Node " + node.name(),
                    "its pods need about %d s to move%s".formatted(node.drainSeconds(), end),
                    "let the PodDisruptionBudgets permit more evictions at once, or let the pods start faster"));
    return drained;
  }

  private List<DrainedNode> replace(
      String title, List<ApiObject> nodes, NodeGroupUpdate update, Consumer<Finding> blocked) {
    Map<String, List<ApiObject>> zones = nodes.stream().collect(Collectors.groupingBy(Nodes::zone));
    List<ApiObject> order =
        nodes.stream()
            .sorted(Comparator.comparingInt(node -> zones.get(Nodes.zone(node)).indexOf(node)))
            .toList();
    Iterator<ApiObject> unreplaced = order.iterator();
    Runnable launch =
        () -> {
          if (unreplaced.hasNext()) {
            launch(unreplaced.next());
          }
        };
    IntStream.range(0, update.surge(zones.size())).forEach(any -> launch.run());
    if (!update.minimal()) {
      order.forEach(node -> NodeObjects.cordon(client(), new NodeName(node.name()), true));
    }
    List<DrainedNode> drained = new ArrayList<>();
    while (drained.size() < order.size()) {
      drained.addAll(
          walk.upgrade(
              order.stream().skip(drained.size()).limit(update.maxUnavailable()).toList(),
              old -> {
                NodeObjects.delete(client(), old);
                launch.run();
              },
              blocked));
      progress.accept(
          "%s: %d of %d nodes replaced, %d at once, strategy %s"
              .formatted(
                  title,
                  drained.size(),
                  order.size(),
                  update.maxUnavailable(),
                  update.minimal() ? "minimal" : "default"));
    }
    return drained;
  }

  /** A new machine has another name, and none of the local volumes. */
  private void launch(ApiObject old) {
    ObjectNode node = old.copy().json();
    String name = "new-" + old.name();
    node.withObject("/metadata")
        .retain("labels", "annotations")
        .put("name", name)
        .withObject("/labels")
        .put("kubernetes.io/hostname", name.split("\\.")[0]);
    node.withObject("/spec")
        .retain("taints")
        .withArray("taints")
        .removeIf(
            taint ->
                EksUpdates.isFargate(old)
                    || taint.path("key").asText().startsWith("node.kubernetes.io/"));
    ObjectNode status = node.withObject("/status");
    status.withObject("/nodeInfo").put("kubeletVersion", to.toString());
    status.putArray("conditions").addObject().put("type", "Ready").put("status", "True");
    if (EksUpdates.isFargate(old)) {
      // Fargate has room for every pod.
      status.withObject("/allocatable").put("pods", "110").put("cpu", "64").put("memory", "256Gi");
    }
    client().raw("/api/v1/nodes", "POST", node);
    // The API server adds the taint not-ready to each new node.
    client()
        .nodes()
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":" + node.get("spec") + "}");
  }

  private Stream<Pod> pods(List<ApiObject> nodes) {
    return nodes.stream()
        .flatMap(node -> PodRemoval.podsToMove(client(), new NodeName(node.name())).stream());
  }

  private void add(Severity severity, String object, String problem, String cure) {
    findings.add(new Finding(severity, object, problem, "upgrade on EKS", cure));
  }

  private KubernetesClient client() {
    return context.cluster().kubernetes().client();
  }
}
