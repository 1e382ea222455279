name: hardened-upgrade
description: >-
  The operator hardens a real cluster and upgrades it. Each misuse is refused before and after the upgrade.
cluster: single
version: previous
to: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2, manifests: [../../clusters/hardening/shop.yaml]}
before:
  - use: harden-shop
  - preflight
  - back-up-etcd
  - back-up-pki
  - back-up-configuration
  - verify-backup: {complete: true}
  - load-images
change:
  - use: upgrade-control-planes
  - use: upgrade-nodes
  - use: verify-shop
  - verify-audit-log: {rotated: true}
  - verify-cluster
expect: {verdict: pass, api: {longest-gap: 2m}}
