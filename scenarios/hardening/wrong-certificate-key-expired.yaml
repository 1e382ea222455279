name: wrong-certificate-key-expired
description: >-
  The operator adds a control plane node after the uploaded certificates have expired.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
change:
  - drain: {node: cp-3}
  - reset-node: {node: cp-3}
  - join-control-plane: {node: cp-3, expired: certificate-key}
  - await-node: {node: cp-3, to: $version}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "error downloading certs"}
