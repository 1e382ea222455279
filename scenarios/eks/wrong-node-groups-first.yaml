name: eks-wrong-node-groups-first
description: >-
  The operator upgrades the node groups before the control plane. EKS refuses the call.
cluster: shop
before:
  - preflight
change:
  - upgrade-node-groups
  - upgrade-control-plane
  - upgrade-add-ons
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: fail, reason: "would be newer than the control plane"}
