name: eks-wrong-self-managed-forgotten
description: >-
  The cluster has a node outside of the managed node groups. EKS does not upgrade it.
cluster: shop
simulate: {self-managed-nodes: 1}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: fail, reason: "replace it with the tool that created it"}
