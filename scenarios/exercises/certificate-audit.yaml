name: certificate-audit
description: >-
  The operator lists all certificates, finds that they expire in six months, and renews them.
cluster: ha
version: newest
workload: {http: 20/s, ledger: 2/s}
certificates-left: 182d
before:
  - check-certificates
  - check-certificates: {within: 200d, alerts: true}
change:
  - use: renew-all-certificates
  - check-certificates: {within: 300d}
  - verify-cluster: {to: $version}
expect: {verdict: pass}
