name: patch-and-reboot
description: >-
  The operator installs the updates of the operating system on every node, and reboots one node
  after the other. The API server and the applications stay available, except for the few requests
  whose connections a reboot ends.
row: none
cluster: ha
version: newest
workload: {http: 100/s, ledger: 10/s, replicas: 4}
before:
  - back-up-etcd
change:
  - for-each:
      nodes: nodes
      steps:
        - drain
        - install-updates
        - reboot-node
        - await-node: {to: $version}
        - uncordon
  - verify-cluster: {to: $version}
expect:
  verdict: pass
  backup: before-change
  # The load has up to 64 open connections, so each of the five reboots ends up to 16.
  workload: {failed-requests: 80, longest-gap: 2s}
  api: {longest-gap: 10s}
