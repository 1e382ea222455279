name: eks-wrong-skipped-minor
description: >-
  The operator upgrades the control plane by two minor versions in one call. EKS refuses the call.
cluster: shop
version: "1.35"
to: "1.37"
before:
  - preflight
change:
  - upgrade-control-plane: {to: "1.37"}
  - upgrade-add-ons
  - upgrade-node-groups
  - restart-fargate-pods
expect: {verdict: fail, reason: "is not the next minor version"}
