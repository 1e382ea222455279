name: wrong-new-machine-without-token
description: >-
  Wrong: the operator restores a snapshot on a new machine without the server token. RKE2 needs it to decrypt
  the CAs in the snapshot ("Backup and Restore" in the RKE2 documentation).
row: total-loss
cluster: single
version: newest
workload: {http: 10/s, ledger: 2/s}
before: [back-up-etcd]
fault: {destroy-machines: {}}
recovery:
  - replace-machines
  - restore-etcd: {members: [cp-1], new-cluster: true}
converge: 1m
expect: {verdict: fail, reason: "/var/lib/rancher/rke2/server/token", data-loss: since-last-backup}
