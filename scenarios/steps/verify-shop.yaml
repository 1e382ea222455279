description: Proves that the hardened shop works, and that the cluster refuses each misuse.
steps:
  - verify-access: {as: "system:serviceaccount:shop:deployer", verb: get, resource: secrets, namespace: shop, refused: true}
  - verify-access: {as: "system:serviceaccount:shop:deployer", verb: patch, resource: deployments.apps, namespace: shop}
  - verify-pod-security: {namespace: shop, level: restricted}
  - verify-connection: {client: shop/backend, service: shop/frontend, port: 80, refused: true}
  - verify-connection: {client: shop/frontend, service: shop/backend, port: 80}
  - verify-audit-log
  - verify-encryption: {name: vault}
