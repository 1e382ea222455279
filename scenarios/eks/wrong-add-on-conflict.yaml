name: eks-wrong-add-on-conflict
description: >-
  The configuration of CoreDNS was changed in the cluster. The operator does not tell EKS how to resolve the
  conflict.
cluster: shop
simulate: {edited-add-on: coredns}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons: {conflicts: none}
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: fail, reason: "ConfigurationConflict"}
