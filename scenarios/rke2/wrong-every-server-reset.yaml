name: wrong-every-server-reset
description: >-
  Wrong: the operator restores the snapshot on each RKE2 server. Each reset removes all other members, so the
  result is three clusters ("Restoring Snapshots" in the RKE2 documentation).
row: etcd-quorum
cluster: ha
version: newest
workload: {http: 10/s, ledger: 2/s}
before: [back-up-etcd]
fault: {lose-etcd-members: {nodes: [cp-1, cp-2]}}
recovery:
  - stop-control-plane
  - restore-etcd: {members: [cp-1], new-cluster: true}
  - restore-etcd: {members: [cp-2], new-cluster: true}
  - restore-etcd: {members: [cp-3], new-cluster: true}
  - start-control-plane
after:
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "etcd to be healthy, with equal data", data-loss: since-last-backup}
