name: eks-unreliable-endpoint
description: >-
  The operator upgrades an EKS cluster by two minor versions. AWS throttles calls and drops connections. The
  configuration of CoreDNS was changed in the cluster.
cluster: shop
version: "1.35"
to: "1.37"
simulate: {unreliable: true, edited-add-on: coredns}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: pass}
