package dev.firedrill.eks.simulated;

/**
 * What is wrong in a simulated cluster: the key {@code simulate} of a scenario. An empty text means
 * no problem.
 *
 * @param blockingBudget the node group or Fargate profile with pods that cannot be evicted
 * @param editedAddOn the add-on with a field that was changed in the cluster
 * @param failedUpdate the cluster, add-on or node group whose first update fails
 * @param insight the status of the upgrade insight, or {@code missing}
 * @param freeAddresses the number of free addresses in each subnet
 * @param selfManagedNodes the number of nodes that EKS does not upgrade
 */
public record Hazards(
    String blockingBudget,
    String editedAddOn,
    String failedUpdate,
    String insight,
    int freeAddresses,
    int selfManagedNodes) {
  /** A healthy cluster. */
  public static final Hazards NONE = new Hazards("", "", "", "passing", 200, 0);
}
