package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.BLOCKER;
import static dev.firedrill.review.Finding.Severity.NOTE;
import static dev.firedrill.review.Finding.Severity.WARNING;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Compares the permissions before and after a change. */
public final class AccessChange {
  /** The topic of a loss whose effect is not known. */
  public static final String UNKNOWN = "access, without an audit log of this account";

  private static final String KEEP = "keep these permissions in one of its roles";
  private static final String FIND_OUT =
      "find out whether it needs them: rehearse the change with --audit-log";
  private final ObjectSet before;
  private final ObjectSet after;
  private final Grants old;
  private final Grants next;
  private final AuditedRequests requests;
  private final BiPredicate<Subject, Permission> allowed;

  /**
   * Compares nothing yet.
   *
   * @param changed a cluster that already has the change, and answers for it; empty for a forecast
   *     from the roles
   */
  public AccessChange(
      ObjectSet before,
      ObjectSet after,
      AuditedRequests requests,
      Optional<KubernetesClient> changed) {
    this.before = before;
    this.after = after;
    this.requests = requests;
    this.old = new Grants(before);
    this.next = new Grants(after);
    this.allowed =
        (subject, asked) ->
            next.own(subject).contains(asked)
                || changed
                    .map(client -> subject.may(client, asked))
                    .orElseGet(() -> next.allows(subject, asked));
  }

  /** Adds the differences, and the workloads and controllers that lose permissions. */
  public void addTo(Review review) {
    Review.Sheet table = review.table("Changes of access", "Subject", "Loses", "Gains");
    List<PodOwner> workloads =
        before.workloads().stream().filter(each -> each.hasToken(before)).toList();
    for (Subject subject :
        Stream.of(old, next).flatMap(each -> each.subjects().stream()).distinct().toList()) {
      List<Permission> lost =
          old.own(subject).stream().filter(each -> !allowed.test(subject, each)).toList();
      List<Permission> gained =
          next.own(subject).stream().filter(each -> !old.allows(subject, each)).toList();
      if (!lost.isEmpty() || !gained.isEmpty()) {
        table.row(
            subject.toString(),
            String.join(", ", Permission.summary(lost)),
            String.join(", ", Permission.summary(gained)));
      }
      AccessAudit.risks(subject, gained, "may now also ", review);
      List<Permission> essential =
          lost.stream().filter(each -> old.isEssential(subject, each)).toList();
      if (!essential.isEmpty()) {
        review.add(
            BLOCKER,
            subject.toString(),
            "this part of Kubernetes can no longer " + text(essential),
            AccessAudit.TOPIC,
            KEEP);
      } else if (!lost.isEmpty() && old.isSystem(subject) && requests.of(subject).isEmpty()) {
        review.add(WARNING, subject.toString(), "can no longer " + text(lost), UNKNOWN, FIND_OUT);
      } else if (!lost.isEmpty()
          && workloads.stream().noneMatch(each -> each.subject().equals(subject))) {
        List<Permission> used = refused(requests.of(subject), subject, subject);
        review.add(
            used.isEmpty() ? NOTE : BLOCKER,
            subject.toString(),
            used.isEmpty() ? "can no longer " + text(lost) : logged(used),
            AccessAudit.TOPIC,
            "check that this is intended");
      }
    }
    for (PodOwner was : workloads) {
      successor(was)
          .ifPresent(now -> workload(was.subject(), requests.of(was, workloads), now, review));
    }
    Review known = new Review();
    Review found = new Review();
    AccessAudit.bindings(before, known);
    AccessAudit.bindings(after, found);
    found.findings().stream()
        .filter(each -> !known.findings().contains(each))
        .forEach(review.findings()::add);
  }

  private void workload(Subject was, Set<Permission> logged, PodOwner workload, Review review) {
    Subject now = workload.subject();
    if (!workload.hasToken(after)) {
      if (!old.own(was).isEmpty() || !logged.isEmpty()) {
        review.add(
            BLOCKER,
            workload.title(),
            "its pods get no token any more, but %s has roles or makes requests".formatted(was),
            AccessAudit.TOPIC,
            "set automountServiceAccountToken: true, or remove its bindings first");
      }
      return;
    }
    Set<Permission> kept = next.all(now);
    List<Permission> lost =
        old.all(was).stream()
            .filter(each -> !kept.contains(each) && !allowed.test(now, each))
            .toList();
    if (lost.isEmpty()) {
      return;
    }
    List<Permission> used = refused(logged, was, now);
    String loss = now + " can no longer " + text(lost);
    String account = now.equals(was) ? "" : "run its pods as %s again, or ".formatted(was);
    if (!used.isEmpty()) {
      review.add(
          BLOCKER, workload.title(), now + " " + logged(used), AccessAudit.TOPIC, account + KEEP);
    } else if (!logged.isEmpty()) {
      review.add(
          NOTE,
          workload.title(),
          loss + "; the audit log has no such request",
          AccessAudit.TOPIC,
          "none, if the log also covers its start and its rare tasks");
    } else if (!old.own(was).isEmpty() && next.own(now).isEmpty()) {
      review.add(
          BLOCKER,
          workload.title(),
          loss + "; it has no role left",
          AccessAudit.TOPIC,
          account + "bind a role to this account, unless the pods do not use the API");
    } else {
      review.add(WARNING, workload.title(), loss, UNKNOWN, FIND_OUT);
    }
  }

  private List<Permission> refused(Set<Permission> logged, Subject was, Subject now) {
    return logged.stream()
        .filter(each -> old.allows(was, each) && !allowed.test(now, each))
        .toList();
  }

  private static String logged(List<Permission> used) {
    return "would be refused requests that are in the audit log: " + text(used);
  }

  private static String text(List<Permission> permissions) {
    return ObjectSet.some(Permission.summary(permissions));
  }

  /** The same workload after the change, also with another namespace, kind or name. */
  private Optional<PodOwner> successor(PodOwner was) {
    return in(after, was)
        .or(
            () ->
                after.workloads().stream()
                    .filter(now -> in(before, now).isEmpty())
                    .filter(
                        now ->
                            now.object().name().equals(was.object().name())
                                || !was.labels().isEmpty() && now.labels().equals(was.labels()))
                    .findFirst());
  }

  private static Optional<PodOwner> in(ObjectSet objects, PodOwner workload) {
    return objects
        .find(workload.object().kind(), workload.namespace(), workload.object().name())
        .map(PodOwner::new);
  }
}
