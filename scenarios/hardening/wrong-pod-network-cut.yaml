name: wrong-pod-network-cut
description: >-
  A policy cuts the traffic between pods on different nodes.
cluster: single
version: newest
workload: {http: 20/s, ledger: 2/s, replicas: 2}
change:
  - install-policy-engine
  - apply: {file: ../../clusters/hardening/probes-isolated.yaml}
  - verify-network
  - verify-cluster: {to: $version}
expect: {verdict: fail, reason: "cp-1 to worker-1", api: {longest-gap: 2m}}
