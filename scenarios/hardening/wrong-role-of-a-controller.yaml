name: wrong-role-of-a-controller
description: >-
  The operator tightens a role that a controller of Kubernetes needs.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2, manifests: [../../clusters/hardening/shop.yaml]}
change:
  - apply: {file: ../../clusters/hardening/controller-without-pods.yaml}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "this part of Kubernetes can no longer", api: {longest-gap: 2m}}
