name: upgrade-planning
description: >-
  The operator looks for removed APIs and blocking PodDisruptionBudgets, and rehearses the plan. The report
  lists each command.
cluster: ha
version: previous
to: newest
workload: {http: 20/s, ledger: 2/s}
before:
  - preflight
  - back-up-etcd
  - back-up-pki
  - back-up-configuration
  - load-images
change:
  - plan-upgrade
  - use: upgrade-control-planes
  - use: upgrade-nodes
  - verify-cluster
expect: {verdict: pass, backup: before-change}
