name: health-check
description: >-
  The operator checks nodes, system pods, DNS, etcd and clocks. A drain then shows that the pods can move.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
before:
  - verify-cluster: {to: $version}
  - verify-etcd
  - check-clocks
change:
  - drain: {node: worker-1}
  - uncordon: {node: worker-1}
  - await-node: {node: worker-1, to: $version}
  - verify-cluster: {to: $version}
expect: {verdict: pass}
