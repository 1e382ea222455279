name: eks-wrong-add-ons-forgotten
description: >-
  The operator upgrades the control plane and the nodes. EKS accepts every call, but kube-proxy keeps the old
  version.
cluster: shop
before:
  - preflight
change:
  - upgrade-control-plane
  - upgrade-node-groups
  - restart-fargate-pods
expect: {verdict: fail, reason: "add-on kube-proxy: has"}
