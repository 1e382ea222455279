name: wrong-server-keeps-its-data
description: >-
  Wrong: the operator resets the first RKE2 server, and starts the others without deleting their data. The third
  server still belongs to the old etcd cluster, and never joins (rke2#1814, k3s#6806).
row: etcd-quorum
cluster: ha
version: newest
workload: {http: 10/s, ledger: 2/s}
before: [back-up-etcd]
fault: {lose-etcd-members: {nodes: [cp-1, cp-2]}}
recovery:
  - stop-control-plane
  - restore-etcd: {members: [cp-1], new-cluster: true}
  - start-control-plane
after:
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "etcd to be healthy, with equal data", data-loss: since-last-backup}
