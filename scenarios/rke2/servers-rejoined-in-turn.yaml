name: servers-rejoined-in-turn
description: >-
  The quorum is lost. The operator stops all RKE2 servers with their static pods, and resets the first one to
  the snapshot. The others lose their data and join one at a time. See rke2#1814 for this order, and rke2#6050
  for servers that hang at this point.
row: etcd-quorum
cluster: ha
version: newest
workload: {http: 10/s, ledger: 2/s}
before: [back-up-etcd]
fault: {lose-etcd-members: {nodes: [cp-1, cp-2]}}
recovery:
  - stop-control-plane
  - restore-etcd: {members: [cp-1], new-cluster: true}
  - start-control-plane: {nodes: [cp-1]}
  - for-each: {nodes: [cp-2, cp-3], steps: [wipe-etcd-member, rejoin-etcd-member]}
  - start-control-plane
  - restart-kubelets
after:
  - verify-cluster: {to: $version}
expect: {verdict: pass, data-loss: since-last-backup, backup: before-change}
