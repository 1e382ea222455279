name: etcd-backup-and-restore
description: >-
  A namespace is deleted after a snapshot. The operator stops the control plane and restores the whole snapshot.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
before:
  - back-up-etcd
fault: {delete-namespace: {namespace: firedrill-workload}}
recovery:
  - verify-backup
  - stop-control-plane
  - restore-etcd
  - start-control-plane
  - restart-kubelets
  - verify-etcd
after:
  - verify-cluster: {to: $version}
expect: {verdict: pass, data-loss: since-last-backup, api: {longest-gap: 5m}}
