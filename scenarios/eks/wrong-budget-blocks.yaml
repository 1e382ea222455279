name: eks-wrong-budget-blocks
description: >-
  A PodDisruptionBudget permits no eviction. EKS stops the update of the node group after 15 minutes.
cluster: shop
simulate: {blocking-budget: general}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: fail, reason: "PodEvictionFailure"}
