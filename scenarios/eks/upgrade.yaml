name: eks-upgrade
description: >-
  The operator upgrades an EKS cluster to the next minor version: the control plane, the add-ons, the node
  groups, and then the pods on Fargate.
cluster: shop
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: pass}
