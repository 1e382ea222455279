package dev.firedrill.rehearse.objects;

import dev.firedrill.review.ApiObject;
import java.util.List;

/** The order in which objects must be created. */
public final class CreationOrder {

  private static final List<String> FIRST = List.of("Namespace", "CustomResourceDefinition");

  /** Objects that others refer to. */
  private static final List<String> EARLY =
      List.of(
          "PriorityClass",
          "StorageClass",
          "RuntimeClass",
          "Node",
          "ServiceAccount",
          "Secret",
          "ConfigMap",
          "PersistentVolumeClaim",
          "PersistentVolume");

  /** Objects that limit or change what is created after them. */
  private static final List<String> LATE =
      List.of(
          "Pod",
          "PodDisruptionBudget",
          "HorizontalPodAutoscaler",
          "LimitRange",
          "ResourceQuota",
          "ValidatingAdmissionPolicy",
          "ValidatingAdmissionPolicyBinding",
          "MutatingAdmissionPolicy",
          "MutatingAdmissionPolicyBinding");

  private CreationOrder() {}

  /** True for the objects without which others cannot be created at all. */
  public static boolean isFirst(ApiObject object) {
    return FIRST.contains(object.kind());
  }

  public static int rank(ApiObject object) {
    int early = EARLY.indexOf(object.kind());
    if (isFirst(object)) {
      return FIRST.indexOf(object.kind());
    }
    if (early >= 0) {
      return FIRST.size() + early;
    }
    int rest = FIRST.size() + EARLY.size();
    return rest + 1 + LATE.indexOf(object.kind());
  }
}
