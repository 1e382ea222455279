name: eks-wrong-fargate-forgotten
description: >-
  The operator does not restart the pods on Fargate. Their kubelets keep the old version.
cluster: shop
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
  - upgrade-node-groups
expect: {verdict: fail, reason: "restart its pod"}
