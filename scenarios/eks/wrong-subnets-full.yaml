name: eks-wrong-subnets-full
description: >-
  The subnets have too few free addresses for new API servers. The preflight stops the upgrade.
cluster: shop
simulate: {free-addresses: 1}
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
  - verify-cluster
expect: {verdict: fail, reason: "free addresses of subnet-0a"}
