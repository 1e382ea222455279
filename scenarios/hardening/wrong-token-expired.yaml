name: wrong-token-expired
description: >-
  The operator adds a worker node with a token that has expired.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2}
change:
  - drain: {node: worker-1}
  - reset-node: {node: worker-1}
  - join-worker: {node: worker-1, expired: token}
  - await-node: {node: worker-1, to: $version}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "could not find a JWS signature"}
