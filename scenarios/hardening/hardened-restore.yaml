name: hardened-restore
description: >-
  All machines of a hardened real cluster are lost. After the restore, each misuse is refused again.
row: total-loss
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2, manifests: [../../clusters/hardening/shop.yaml]}
before:
  - use: harden-shop
  - back-up-etcd
  - back-up-pki
  - back-up-configuration
  - verify-backup: {complete: true}
fault: {destroy-machines: {}}
recovery:
  - replace-machines
  - restore-pki: {node: cp-1}
  - install-kms-plugin
  - restore-etcd: {members: [cp-1], new-cluster: true}
  - rebuild-control-plane: {node: cp-1, version: $version}
  - remove-node: {node: worker-1}
  - join-worker: {node: worker-1}
  - install-policy-engine
after:
  - use: verify-shop
  - verify-cluster: {to: $version}
expect: {verdict: pass, data-loss: since-last-backup, api: {longest-gap: 2m}}
