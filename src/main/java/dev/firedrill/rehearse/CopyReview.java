package dev.firedrill.rehearse;

import dev.firedrill.backend.twin.TwinControlPlane;
import dev.firedrill.backend.twin.TwinPrograms;
import dev.firedrill.model.Version;
import dev.firedrill.ports.TimeSource;
import dev.firedrill.rehearse.objects.ClusterObjects;
import dev.firedrill.rehearse.objects.ServiceRange;
import dev.firedrill.review.AccessAudit;
import dev.firedrill.review.AccessChange;
import dev.firedrill.review.ApiObject;
import dev.firedrill.review.AuditedRequests;
import dev.firedrill.review.CapacityPlan;
import dev.firedrill.review.Finding;
import dev.firedrill.review.NetworkReview;
import dev.firedrill.review.ObjectChange;
import dev.firedrill.review.ObjectSet;
import dev.firedrill.review.PodNetwork;
import dev.firedrill.review.PodSecurity;
import dev.firedrill.review.Review;
import dev.firedrill.wait.Await;
import dev.firedrill.wait.Condition;
import dev.firedrill.wait.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Reviews a copy of a cluster on a real API server: as it is, or before and after a change. */
public final class CopyReview {
  private static final Duration SETTLE = Duration.ofSeconds(3);
  private final ClusterObjects cluster;
  private final TwinPrograms programs;
  private final Version version;
  private final TimeSource time;
  private final Review review = new Review();
  private final List<ApiObject> changed = new ArrayList<>();

  CopyReview(ClusterObjects cluster, TwinPrograms programs, Version version, TimeSource time) {
    this.cluster = cluster;
    this.programs = programs;
    this.version = version;
    this.time = time;
  }

  /** Reviews access, Pod Security, network and capacity. */
  public ReviewResult audit() {
    return onCopy(
        false,
        (client, objects) -> {
          AccessAudit.permissions(client, objects, review);
          AccessAudit.tokens(cluster.of("Secret").toList(), objects, review);
          new PodSecurity(client).audit(objects, review);
          NetworkReview network = new NetworkReview(objects);
          network.audit(review);
          PodNetwork.audit(objects, review);
          new CapacityPlan(objects).addTo(review);
          return network.links(network);
        });
  }

  /** Makes the change in the copy, and reports what it breaks. */
  public ReviewResult rehearse(ObjectChange change, AuditedRequests requests) {
    return onCopy(
        true,
        (client, before) -> {
          PodSecurity admission = new PodSecurity(client);
          Map<String, Optional<String>> known = new HashMap<>();
          before.workloads().forEach(each -> known.put(each.title(), admission.refusal(each)));
          changed.addAll(change.applied());
          review
              .findings()
              .addAll(
                  new ObjectChange(
                          changed.stream().filter(each -> !callsPods(each)).toList(),
                          change.deleted())
                      .applyTo(client, false));
          ObjectSet after =
              settled(client)
                  .after(
                      new ObjectChange(
                          List.of(),
                          change.deleted().stream().filter(CopyReview::callsPods).toList()));
          new AccessChange(before, after, requests, Optional.of(client)).addTo(review);
          admission.forecast(before, after, review);
          after
              .workloads()
              .forEach(
                  each ->
                      admission
                          .refusal(each)
                          .filter(why -> !Optional.of(why).equals(known.get(each.title())))
                          .ifPresent(why -> PodSecurity.refused(each, why, review)));
          NetworkReview earlier = new NetworkReview(before);
          NetworkReview network = new NetworkReview(after);
          network.compare(earlier, review);
          return network.links(earlier);
        });
  }

  private ReviewResult onCopy(
      boolean change, BiFunction<KubernetesClient, ObjectSet, List<NetworkReview.Link>> work) {
    try (TwinControlPlane twin =
            TwinControlPlane.start(programs, version, ServiceRange.of(cluster), time);
        WebhookStandIn webhooks =
            new WebhookStandIn(twin.identity(), Rehearsal.services(cluster), twin::client);
        VolumeStandIn volumes = new VolumeStandIn(twin.client())) {
      Restoration restoration = new Restoration(twin.client(), webhooks, time);
      restoration.restore(cluster);
      // The API server has created its own roles and namespaces, which the original may have
      // changed.
      new ObjectChange(
              cluster.objects().stream()
                  .filter(
                      each ->
                          each.is("Namespace")
                              || each.kind().matches("(Cluster)?Role(Binding)?")
                                  && !each.label("kubernetes.io/bootstrapping").isEmpty())
                  .toList(),
              List.of())
          .applyTo(twin.client(), false);
      twin.startControllers(version, PodStages.of(cluster));
      volumes.start();
      List<NetworkReview.Link> links = work.apply(twin.client(), settled(twin.client()));
      List<String> missing = new ArrayList<>(Rehearsal.forbidden(cluster));
      restoration.refused().forEach((object, why) -> missing.add(object + ": " + why));
      Stream.concat(cluster.objects().stream(), changed.stream())
          .filter(
              each ->
                  each.kind().endsWith("NetworkPolicy")
                      && !each.group().equals("networking.k8s.io"))
          .forEach(
              each ->
                  missing.add(
                      each.title() + ": only the NetworkPolicy of Kubernetes is evaluated"));
      return new ReviewResult(
          change,
          review.findings().stream().sorted(Comparator.comparing(Finding::severity)).toList(),
          review.tables().stream().filter(table -> !table.rows().isEmpty()).toList(),
          links,
          missing);
    }
  }

  private static boolean callsPods(ApiObject object) {
    return object.kind().matches(".*WebhookConfiguration|APIService");
  }

  /**
   * Waits until controllers have aggregated the roles and create no more pods. Webhooks and
   * APIServices are not in the copy, which would call them.
   */
  private ObjectSet settled(KubernetesClient client) {
    long[] most = {-1};
    ObjectSet read =
        new Await(time)
            .untilSettled(
                new Condition<ObjectSet>(
                    "complete",
                    "the copy of the cluster",
                    () -> {
                      ObjectSet now = ObjectSet.read(client);
                      long count = now.of("Pod", "ServiceAccount").count();
                      boolean quiet =
                          count <= most[0]
                              && now.find("ConfigMap", "default", "kube-root-ca.crt").isPresent();
                      most[0] = Math.max(count, most[0]);
                      return quiet
                          ? new Poll.Done<>(now)
                          : new Poll.Pending<>("controllers still create objects");
                    }),
                SETTLE,
                Duration.ofMinutes(10));
    return read.after(
        new ObjectChange(
            Stream.concat(cluster.objects().stream(), changed.stream())
                .filter(CopyReview::callsPods)
                .toList(),
            List.of()));
  }
}
