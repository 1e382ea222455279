name: wrong-key-removed-early
description: >-
  The operator removes the old key before the Secrets are written again.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2}
change:
  - use: {list: change-encryption-key, name: old, provider: aescbc}
  - add-encryption-key: {name: new}
  - use-encryption-key: {name: new}
  - remove-encryption-key: {name: old}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "that only this key can decrypt", api: {longest-gap: 2m}}
