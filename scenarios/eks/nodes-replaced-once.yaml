name: eks-nodes-replaced-once
description: >-
  The operator upgrades the control plane and the add-ons by two minor versions, and replaces the nodes only once.
cluster: mixed
to: "1.37"
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-add-ons
after:
  - upgrade-node-groups
  - verify-cluster
expect: {verdict: pass}
