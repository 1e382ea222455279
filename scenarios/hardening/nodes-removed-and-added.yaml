name: nodes-removed-and-added
description: >-
  The operator removes a worker node and a control plane node, and adds each with a new token.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
change:
  - check-capacity
  - drain: {node: worker-2}
  - reset-node: {node: worker-2}
  - join-worker: {node: worker-2}
  - await-node: {node: worker-2, to: $version}
  - drain: {node: cp-3}
  - reset-node: {node: cp-3}
  - join-control-plane: {node: cp-3}
  - await-node: {node: cp-3, to: $version}
  - verify-cluster: {to: $version}
expect: {verdict: pass}
