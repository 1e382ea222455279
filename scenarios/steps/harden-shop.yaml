description: Shows that each misuse of the shop succeeds, then hardens the cluster.
steps:
  - install-policy-engine
  - install-kms-plugin
  - verify-network
  - verify-access: {as: "system:serviceaccount:shop:deployer", verb: get, resource: secrets, namespace: shop}
  - verify-pod-security: {namespace: shop, level: privileged}
  - verify-connection: {client: shop/backend, service: shop/frontend, port: 80}
  - verify-audit-log: {absent: true}
  - verify-encryption: {name: identity}
  - apply: {file: ../../clusters/hardening/deployer.yaml}
  - set-pod-security: {namespace: shop, level: restricted}
  - apply: {file: ../../clusters/hardening/restricted.yaml}
  - set-pod-security: {namespace: shop, level: restricted, enforce: true}
  - apply: {file: ../../clusters/hardening/policies.yaml}
  - enable-audit-log: {file: ../../clusters/hardening/audit-policy.yaml, megabytes: 1}
  - use: {list: change-encryption-key, name: vault, provider: kms}
  - use: verify-shop
