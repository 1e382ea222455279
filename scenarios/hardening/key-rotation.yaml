name: key-rotation
description: >-
  The operator switches the encryption of Secrets on, rotates the key on three API servers, and switches it off.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
change:
  - use: {list: change-encryption-key, name: old, provider: aescbc}
  - use: {list: change-encryption-key, name: new, provider: secretbox}
  - remove-encryption-key: {name: old}
  - use-encryption-key: {name: identity}
  - rewrite-secrets
  - remove-encryption-key: {name: new}
  - verify-encryption: {name: identity}
  - compact-etcd
  - defragment-etcd
  - back-up-etcd
  - back-up-pki
  - back-up-configuration
  - verify-backup: {complete: true}
  - check-capacity
  - verify-cluster: {to: $version}
expect: {verdict: pass}
