name: mission
description: >-
  The operator inherits a hardened shop cluster with 12 nodes, whose certificates expire in six months.
  The operator upgrades it without a failed request, and rehearses each disaster.
cluster: {control-planes: 3, workers: 9}
version: v1.29.4
to: v1.30.4
workload: {http: 8000/s, ledger: 5/s, replicas: 18}
certificates-left: 182d
setup:
  - apply: {file: ../clusters/hardening/shop.yaml}
  - apply: {file: ../clusters/hardening/deployer.yaml}
  - apply: {file: ../clusters/hardening/restricted.yaml}
  - set-pod-security: {namespace: shop, level: restricted}
  - set-pod-security: {namespace: shop, level: restricted, enforce: true}
  - apply: {file: ../clusters/hardening/policies.yaml}
  - enable-audit-log: {file: ../clusters/hardening/audit-policy.yaml}
  - use: {list: change-encryption-key, name: shop, provider: secretbox}
  # A snapshot is useless without the encryption key.
  - back-up-configuration
  - schedule-backups
before:
  - check-capacity
  - preflight
  - back-up-etcd
  - back-up-pki
  - back-up-configuration
  - verify-backup: {complete: true}
  - load-images
change:
  - plan-upgrade
  - use: upgrade-control-planes
  - use: upgrade-nodes
  # Both versions have the same etcd, so the upgrade has not renewed its certificates, nor those of the kubelets.
  - use: renew-all-certificates
  - check-certificates: {within: 300d}
  - use: verify-mission
  - verify-cluster
expect:
  verdict: pass
  backup: before-change
  workload: {failed-requests: 0, longest-gap: 2s}
  api: {longest-gap: 10s}
disasters:
  - worker-failure
  - control-plane-node-failure
  - etcd-member-failure
  - etcd-quorum-loss
  - total-cluster-loss
  - certificate-expiry
  - ca-expiry
after-each-disaster:
  # New machines have no timers.
  - schedule-backups
  - use: verify-mission
