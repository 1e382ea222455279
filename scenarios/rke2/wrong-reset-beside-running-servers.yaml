name: wrong-reset-beside-running-servers
description: >-
  Wrong: the operator resets the first RKE2 server while the other servers run. Their etcd pods belong to the
  old cluster and would connect to the new one (k3s#5695). Firedrill refuses the restore.
row: etcd-quorum
cluster: ha
version: newest
workload: {http: 10/s, ledger: 2/s}
before: [back-up-etcd]
fault: {lose-etcd-members: {nodes: [cp-1, cp-2]}}
recovery:
  - restore-etcd: {members: [cp-1], new-cluster: true}
expect: {verdict: fail, reason: "etcd on cp-3", data-loss: since-last-backup}
