name: eks-forced-node-group
description: >-
  A PodDisruptionBudget permits no eviction. The operator forces the update of the node groups, so EKS deletes
  the pods after 15 minutes.
cluster: shop
simulate: {blocking-budget: general}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups: {force: true}
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: pass}
