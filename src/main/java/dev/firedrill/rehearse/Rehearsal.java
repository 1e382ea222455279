package dev.firedrill.rehearse;

import dev.firedrill.backend.twin.TwinCluster;
import dev.firedrill.backend.twin.TwinControlPlane;
import dev.firedrill.backend.twin.TwinPrograms;
import dev.firedrill.model.Version;
import dev.firedrill.operations.core.OperationContext;
import dev.firedrill.ports.Cluster;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.HomeReadiness;
import dev.firedrill.rehearse.objects.Nodes;
import dev.firedrill.rehearse.objects.OtherSchedulers;
import dev.firedrill.rehearse.objects.Owners;
import dev.firedrill.rehearse.objects.ServedKinds;
import dev.firedrill.rehearse.objects.ServiceRange;
import dev.firedrill.rehearse.objects.Unread;
import dev.firedrill.release.Api;
import dev.firedrill.release.Releases;
import dev.firedrill.review.ApiObject;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import dev.firedrill.wait.WaitTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Rehearses the upgrade of a cluster with a copy of its objects on real control plane programs. */
final class Rehearsal {

  private static final Duration READY_LIMIT = Duration.ofSeconds(45);

  private final TwinPrograms programs;
  private final TimeSource time;
  private final Function<Cluster, OperationContext> contexts;
  private final Consumer<String> progress;

  /**
   * Starts nothing yet.
   *
   * @param contexts returns what the operations on the copy use
   * @param progress receives a line for each phase
   */
  Rehearsal(
      TwinPrograms programs,
      TimeSource time,
      Function<Cluster, OperationContext> contexts,
      Consumer<String> progress) {
    this.programs = programs;
    this.time = time;
    this.contexts = contexts;
    this.progress = progress;
  }

  /**
   * Rehearses the upgrade.
   *
   * @param original the objects of the cluster
   * @param versions the version of the cluster, then each version on the way
   */
  RehearsalResult run(ClusterObjects original, List<Version> versions, EksUpdates eks) {
    Instant start = time.now();
    Findings findings = new Findings();
    OtherSchedulers schedulers = OtherSchedulers.replacedIn(original);
    schedulers.names().stream()
        .filter(name -> !name.equals("fargate-scheduler"))
        .forEach(findings::scheduler);
    ClusterObjects cluster = schedulers.cluster();
    Version from = versions.get(0);
    Version to = versions.get(versions.size() - 1);
    List<Api> removed =
        Releases.known().after(from, to).stream()
            .flatMap(minor -> minor.removed().apis().stream())
            .toList();
    new StaticChecks(cluster, to, removed, findings).check();
    new PodChecks(cluster, findings).check();
    try (TwinControlPlane twin =
            TwinControlPlane.start(programs, from, ServiceRange.of(cluster), time);
        WebhookStandIn webhooks =
            new WebhookStandIn(twin.identity(), services(cluster), twin::client)) {
      Restoration restoration = new Restoration(twin.client(), webhooks, time);
      restoration.restore(cluster);
      progress.accept(
          "%d objects restored on %s, %d not"
              .formatted(restoration.created(), from, restoration.refused().size()));
      for (Version next : versions.subList(1, versions.size())) {
        ServedKinds before = ServedKinds.read(twin.client());
        twin.replaceApiServer(next);
        int written = new VersionChange(twin.client(), next, findings, time).check(before);
        progress.accept(
            "API server %s: %d objects read and written as a dry run".formatted(next, written));
      }
      twin.startControllers(to, PodStages.of(cluster));
      Drains drains = drains(twin, restoration, cluster, to, findings, eks);
      return new RehearsalResult(
          from,
          to,
          drains.nodes(),
          drains.atOnce(),
          findings.all(),
          drains.workloads(),
          restoration.refused(),
          forbidden(cluster),
          versions.size() - 1,
          EksUpdates.isEks(cluster),
          Duration.between(start, time.now()).toSeconds());
    }
  }

  /** What the drains of all nodes showed. */
  private record Drains(List<DrainedNode> nodes, AtOnce atOnce, List<Workload> workloads) {}

  private Drains drains(
      TwinControlPlane twin,
      Restoration restoration,
      ClusterObjects cluster,
      Version to,
      Findings findings,
      EksUpdates eks) {
    OperationContext context = contexts.apply(new TwinCluster(twin, Nodes.topology(cluster), time));
    HomeReadiness home = HomeReadiness.of(cluster);
    try (OperatorPods operators = new OperatorPods(twin.client());
        VolumeStandIn volumes = new VolumeStandIn(twin.client());
        ReadinessWatch readiness = new ReadinessWatch(twin.client(), time)) {
      operators.start();
      volumes.start();
      awaitWorkloads(twin, readiness);
      CopyChecks checks = new CopyChecks(twin.client(), findings);
      checks.budgets();
      cluster.objects().stream()
          .filter(object -> object.kind().endsWith("WebhookConfiguration"))
          .forEach(checks::webhooks);
      checks.incomplete(readiness, new Owners(cluster).neverReady());
      restoration.addWebhooks(twin.client());
      readiness.begin();
      NodeWalk walk = new NodeWalk(context, readiness, home, findings, progress);
      List<ApiObject> restored =
          Nodes.inOrder(cluster).stream()
              .filter(node -> !restoration.refused().containsKey(node.title()))
              .toList();
      boolean onEks = EksUpdates.isEks(cluster);
      List<DrainedNode> nodes =
          onEks
              ? new EksWalk(context, walk, findings, eks, to, progress).upgrade(cluster, restored)
              : walk.walk(restored, to);
      List<Workload> workloads = readiness.result(home);
      workloads.forEach(findings::interrupted);
      if (onEks) {
        return new Drains(
            nodes,
            new AtOnce(
                1,
                eks.groups().isEmpty()
                    ? "--node-group sets another maxUnavailable"
                    : "but in these node groups: " + eks.groups()),
            workloads);
      }
      AtOnce atOnce =
          findings.hasBlocker()
              ? new AtOnce(0, "not tried, because of the blockers")
              : new ParallelDrains(context, readiness, walk, progress)
                  .find(Nodes.workersByZone(cluster));
      return new Drains(nodes, atOnce, workloads);
    }
  }

  /**
   * Pods that are not ready in the original do not get ready here either. On a busy computer, the
   * others need longer, so this waits as long as more pods get ready.
   */
  private void awaitWorkloads(TwinControlPlane twin, ReadinessWatch readiness) {
    int left = Integer.MAX_VALUE;
    while (readiness.incomplete().size() < left) {
      left = readiness.incomplete().size();
      try {
        new Await(time)
            .untilSettled(
                new Condition<>(
                    "ready",
                    "all workloads",
                    () -> {
                      twin.requireRunning();
                      return Poll.when(
                          readiness.incomplete().isEmpty(),
                          () -> readiness.incomplete().toString());
                    }),
                Duration.ofSeconds(2),
                READY_LIMIT);
        return;
      } catch (WaitTimeout incomplete) {
        // Waits again if more pods are ready than before.
      }
    }
    progress.accept("not all pods are ready: " + readiness.incomplete());
  }

  static Set<String> services(ClusterObjects cluster) {
    return cluster.of("Service").map(ApiObject::path).collect(Collectors.toSet());
  }

  /** What the account must not read and would make a difference: no container runs. */
  static List<String> forbidden(ClusterObjects cluster) {
    return cluster.unread().stream()
        .filter(unread -> unread.cause() == Unread.Cause.FORBIDDEN)
        .filter(unread -> !unread.what().matches("(secrets|configmaps) .*"))
        .map(Unread::toString)
        .toList();
  }
}
