package dev.firedrill.review;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** A user or a group. A service account is a user. */
public record Subject(String name, boolean group) {
  private static final String ACCOUNT = "system:serviceaccount:";

  static Subject account(String namespace, String name) {
    return new Subject(ACCOUNT + namespace + ":" + name, false);
  }

  static Subject of(JsonNode subject, ApiObject binding) {
    String kind = subject.path("kind").asText();
    String name = subject.path("name").asText();
    return kind.equals("ServiceAccount")
        ? account(subject.path("namespace").asText(binding.namespace()), name)
        : new Subject(name, kind.equals("Group"));
  }

  boolean isAccount() {
    return name.startsWith(ACCOUNT) && name.split(":").length == 4;
  }

  boolean isMissingIn(ObjectSet objects) {
    return isAccount()
        && !name.endsWith(":default")
        && objects.find("ServiceAccount", name.split(":")[2], name.split(":")[3]).isEmpty();
  }

  List<String> groups() {
    if (name.matches("system:(anonymous|unauthenticated)")) {
      return List.of("system:unauthenticated");
    }
    String all = "system:authenticated";
    return isAccount()
        ? List.of(all, "system:serviceaccounts", "system:serviceaccounts:" + name.split(":")[2])
        : group ? List.of(all, name) : List.of(all);
  }

  /** Asks the API server, with a SubjectAccessReview. */
  public boolean may(KubernetesClient client, Permission permission) {
    ObjectNode review =
        ApiObject.parse("{}")
            .json()
            .put("apiVersion", "authorization.k8s.io/v1")
            .put("kind", "SubjectAccessReview");
    ObjectNode spec = review.putObject("spec").put("user", group ? "a member of " + name : name);
    groups().forEach(spec.putArray("groups")::add);
    String[] resource = (permission.resource() + "/").split("/", -1);
    if (permission.resource().startsWith("/")) {
      spec.putObject("nonResourceAttributes")
          .put("verb", permission.verb())
          .put("path", permission.resource());
    } else {
      spec.putObject("resourceAttributes")
          .put("verb", permission.verb())
          .put("group", permission.group())
          .put("resource", resource[0])
          .put("subresource", resource[1])
          .put("name", permission.name())
          .put("namespace", permission.namespace());
    }
    return ApiObject.parse(
            client.raw("/apis/authorization.k8s.io/v1/subjectaccessreviews", "POST", review))
        .status()
        .path("allowed")
        .asBoolean();
  }

  @Override
  public String toString() {
    return isAccount()
        ? "ServiceAccount " + name.substring(ACCOUNT.length()).replace(':', '/')
        : (group ? "Group " : "User ") + name;
  }
}
