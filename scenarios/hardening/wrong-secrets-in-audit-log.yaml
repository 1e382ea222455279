name: wrong-secrets-in-audit-log
description: >-
  The operator logs whole requests, also those with Secrets.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2}
change:
  - enable-audit-log: {file: ../../clusters/hardening/audit-policy-with-secrets.yaml}
  - verify-audit-log
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "recorded with its content", api: {longest-gap: 2m}}
