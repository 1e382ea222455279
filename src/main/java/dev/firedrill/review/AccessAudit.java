package dev.firedrill.review;

import static dev.firedrill.review.Finding.Severity.WARNING;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the permissions that "Role Based Access Control Good Practices" in the Kubernetes
 * documentation warns of.
 */
public final class AccessAudit {
  static final String TOPIC = "access";
  private static final String RBAC = ".rbac.authorization.k8s.io";
  private static final List<Permission> RISKY =
      Stream.of(
              "get secrets",
              "list secrets",
              "watch secrets",
              "escalate clusterroles" + RBAC,
              "escalate roles" + RBAC,
              "bind clusterroles" + RBAC,
              "bind roles" + RBAC,
              "impersonate users",
              "impersonate groups",
              "impersonate serviceaccounts",
              "create serviceaccounts/token",
              "create pods/exec",
              "get nodes/proxy")
          .map(each -> Permission.of(each.split(" ")[0], each.split(" ")[1], ""))
          .toList();

  private AccessAudit() {}

  /** Adds the permissions of every subject that is no part of Kubernetes itself. */
  public static void permissions(KubernetesClient client, ObjectSet objects, Review review) {
    Grants grants = new Grants(objects);
    Review.Sheet matrix = review.table("Access", "Subject", "May");
    for (Subject subject : grants.subjects().stream().filter(grants::isCustom).toList()) {
      List<Permission> allowed =
          grants.own(subject).stream().filter(each -> subject.may(client, each)).toList();
      matrix.row(subject.toString(), String.join(", ", Permission.summary(allowed)));
      risks(subject, allowed, "may ", review);
    }
    bindings(objects, review);
  }

  static void risks(Subject subject, List<Permission> allowed, String verb, Review review) {
    List<Permission> risky =
        allowed.stream()
            .filter(
                each ->
                    each.toString().contains("*")
                        || RISKY.stream()
                            .anyMatch(
                                new Permission(
                                        each.verb(), each.group(), each.resource(), each.name(), "")
                                    ::covers))
            .toList();
    if (!risky.isEmpty()) {
      review.add(
          WARNING,
          subject.toString(),
          verb
              + (risky.contains(Permission.of("*", "*.*", ""))
                  ? "do everything, as cluster-admin"
                  : String.join(", ", Permission.summary(risky))),
          TOPIC,
          "give it only the verbs, resources and names that it needs");
    }
  }

  static void bindings(ObjectSet objects, Review review) {
    for (ApiObject binding :
        objects
            .of("ClusterRoleBinding", "RoleBinding")
            .filter(each -> !Grants.isBuiltIn(each))
            .toList()) {
      String role = binding.json().at("/roleRef/name").asText();
      List<Subject> subjects =
          binding
              .json()
              .path("subjects")
              .valueStream()
              .map(each -> Subject.of(each, binding))
              .toList();
      if (Grants.role(objects, binding).isEmpty()) {
        review.add(
            WARNING,
            binding.title(),
            "its role %s does not exist".formatted(role),
            TOPIC,
            "correct roleRef, or delete the binding");
      } else if (role.equals("cluster-admin")) {
        review.add(
            WARNING,
            binding.title(),
            "gives cluster-admin to " + ObjectSet.some(subjects),
            TOPIC,
            "bind a smaller role");
      }
      subjects.stream()
          .filter(each -> each.isMissingIn(objects))
          .forEach(
              each ->
                  review.add(
                      WARNING,
                      binding.title(),
                      each + " does not exist; a new account with this name gets the role",
                      TOPIC,
                      "correct or remove the subject"));
    }
  }

  /** Adds the tokens that never expire. */
  public static void tokens(List<ApiObject> secrets, ObjectSet objects, Review review) {
    for (ApiObject secret : secrets) {
      if (secret.json().path("type").asText().endsWith("service-account-token")) {
        Subject owner =
            Subject.account(
                secret.namespace(),
                secret
                    .metadata()
                    .path("annotations")
                    .path("kubernetes.io/service-account.name")
                    .asText());
        boolean used = objects.workloads().stream().anyMatch(each -> each.subject().equals(owner));
        review.add(
            WARNING,
            secret.title(),
            "a token without an end for "
                + owner
                + (owner.isMissingIn(objects)
                    ? ", which does not exist"
                    : used ? "" : ", which no workload uses"),
            TOPIC,
            "delete it, and use \"kubectl create token\"");
      }
    }
  }
}
