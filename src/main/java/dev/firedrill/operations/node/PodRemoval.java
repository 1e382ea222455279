package dev.firedrill.operations.node;

import dev.firedrill.history.Observation;
import dev.firedrill.history.Observation.Removal;
import dev.firedrill.model.DurationText;
import dev.firedrill.model.NodeName;
import dev.firedrill.operations.core.OperationContext;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evicts or deletes the pods of one node, and reports the remaining pods with their reasons. */
public final class PodRemoval {

  private static final String MIRROR = "kubernetes.io/config.mirror";

  /** The name of the budget, in the cause of a refused eviction. */
  private static final Pattern BUDGET = Pattern.compile("disruption budget (\\S+) ");

  private final OperationContext context;
  private final KubernetesClient client;
  private final NodeName node;
  private final boolean delete;
  private final PodEviction eviction;
  private final LastDnsPod dns;
  private final Map<String, String> remaining = new TreeMap<>();
  private final Map<String, Interval> refusals = new TreeMap<>();

  /** The pods that can never be evicted as they are. */
  private final Map<String, String> blocked = new TreeMap<>();

  /** The IDs of the pods in the first attempt. */
  private final Set<String> listed = new HashSet<>();

  private final Set<String> returned = new TreeSet<>();

  private int removed;
  private boolean done;

  /** The time from the first to the last refusal. */
  private record Interval(Instant from, Instant to) {

    Duration length() {
      return Duration.between(from, to);
    }
  }

  PodRemoval(OperationContext context, KubernetesClient client, NodeName node, boolean delete) {
    this.context = context;
    this.client = client;
    this.node = node;
    this.delete = delete;
    this.eviction = new PodEviction(client);
    this.dns = new LastDnsPod(context);
  }

  /** Evicts or deletes every pod that still must leave the node. */
  void attempt() {
    done = false;
    List<Pod> pods = podsToMove(client, node);
    remaining.clear();
    blocked.clear();
    if (listed.isEmpty()) {
      pods.forEach(pod -> listed.add(pod.getMetadata().getUid()));
    }
    for (Pod pod : pods) {
      String name = name(pod);
      if (!listed.contains(pod.getMetadata().getUid()) && Cordon.isIgnoredBy(pod, client)) {
        returned.add(name);
        continue;
      }
      remaining.put(
          name,
          pod.getMetadata().getDeletionTimestamp() != null ? "is terminating" : remove(pod, name));
    }
    done = remaining.isEmpty();
  }

  /** True if the last attempt found no pod that must leave the node. */
  boolean isDone() {
    return done;
  }

  /** True if waiting cannot help, because the API server refuses a pod in any case. */
  boolean isBlocked() {
    return !blocked.isEmpty();
  }

  /** New pods that ignore the cordon. They stay, as with {@code kubectl drain}. */
  Set<String> returned() {
    return returned;
  }

  /** True if the last ready DNS pod had to be evicted. */
  boolean interruptedDns() {
    return dns.wasReleased();
  }

  int removed() {
    return removed;
  }

  /** The remaining pods and their reasons, for a message. If some are blocked, only these. */
  String remaining() {
    List<String> sentences = new ArrayList<>();
    (isBlocked() ? blocked : remaining)
        .forEach((pod, why) -> sentences.add("pod " + pod + " " + why));
    return String.join("; ", sentences);
  }

  /**
   * The disruption budgets that refused evictions for longer than this time, with the time; empty
   * if there is none.
   */
  String waitedFor(Duration limit) {
    return refusals.entrySet().stream()
        .filter(each -> each.getValue().length().compareTo(limit) > 0)
        .map(
            each ->
                "%s for PodDisruptionBudget %s"
                    .formatted(DurationText.text(each.getValue().length()), each.getKey()))
        .collect(Collectors.joining(", "));
  }

  /** Remembers since when the budgets in the answer refuse evictions. */
  private void refused(Pod pod, KubernetesClientException refusal) {
    Instant now = context.now();
    Stream.ofNullable(refusal.getStatus().getDetails())
        .flatMap(details -> details.getCauses().stream())
        .map(cause -> BUDGET.matcher(String.valueOf(cause.getMessage())))
        .filter(Matcher::find)
        .map(found -> pod.getMetadata().getNamespace() + "/" + found.group(1))
        .forEach(
            budget ->
                refusals.merge(
                    budget,
                    new Interval(now, now),
                    (before, last) -> new Interval(before.from(), now)));
  }

  /** The pods of the node that a drain evicts. */
  public static List<Pod> podsToMove(KubernetesClient client, NodeName node) {
    return client
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node.value())
        .list()
        .getItems()
        .stream()
        .filter(PodRemoval::mustMove)
        .toList();
  }

  /** True if a drain evicts the pod: no pods of DaemonSets, no static pods, no finished pods. */
  public static boolean mustMove(Pod pod) {
    return !isBoundToItsNode(pod) && !isFinished(pod);
  }

  /** The namespace and the name of a pod. */
  public static String name(Pod pod) {
    return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
  }

  private static boolean isBoundToItsNode(Pod pod) {
    Map<String, String> annotations = pod.getMetadata().getAnnotations();
    return (annotations != null && annotations.containsKey(MIRROR))
        || DrainOptions.controller(pod)
            .filter(owner -> owner.getKind().equals("DaemonSet"))
            .isPresent();
  }

  public static boolean isFinished(Pod pod) {
    String phase = pod.getStatus().getPhase();
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  private String remove(Pod pod, String name) {
    if (!delete && dns.mustStay(pod)) {
      return "is the last ready DNS pod, and stays until another one is ready";
    }
    try {
      if (delete) {
        client.resource(pod).delete();
      } else {
        eviction.evict(pod);
      }
    } catch (KubernetesClientException refused) {
      if (refused.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return "is already deleted";
      }
      refused(pod, refused);
      EvictionRefusal refusal = eviction.refusal(pod, refused);
      String why =
          "cannot be %s; the API server answers: %s"
              .formatted(delete ? "deleted" : "evicted", refusal.answer());
      if (refusal.isOfSeveralBudgets()) {
        blocked.put(name, why);
      }
      return why;
    }
    removed++;
    context
        .recorder()
        .record(
            new Observation.PodRemoved(
                context.now(), node, name, delete ? Removal.DELETED : Removal.EVICTED));
    return "is terminating";
  }
}
