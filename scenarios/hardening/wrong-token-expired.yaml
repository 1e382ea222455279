name: wrong-token-expired
description: >-
  The operator adds a worker node with a token that has expired.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
change:
  - drain: {node: worker-2}
  - reset-node: {node: worker-2}
  - join-worker: {node: worker-2, expired: token}
  - await-node: {node: worker-2, to: $version}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "could not find a JWS signature"}
