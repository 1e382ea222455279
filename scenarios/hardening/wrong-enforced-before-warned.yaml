name: wrong-enforced-before-warned
description: >-
  The operator enforces Pod Security at once. The pods keep running, but no new one can start.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2, manifests: [../../clusters/hardening/shop.yaml]}
change:
  - set-pod-security: {namespace: shop, level: restricted, enforce: true, force: true}
  - verify-pod-security: {namespace: shop, level: restricted}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "the API server refuses each new one", api: {longest-gap: 2m}}
