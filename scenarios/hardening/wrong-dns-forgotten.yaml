name: wrong-dns-forgotten
description: >-
  The operator denies all connections, forgets DNS, and ignores the forecast.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2, manifests: [../../clusters/hardening/shop.yaml]}
change:
  - install-policy-engine
  - apply: {file: ../../clusters/hardening/policies-without-dns.yaml, force: true}
  - verify-connection: {client: shop/backend, service: shop/frontend, port: 80, refused: true}
  - verify-connection: {client: shop/frontend, service: shop/backend, port: 80}
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "the pod cannot resolve names", api: {longest-gap: 2m}}
