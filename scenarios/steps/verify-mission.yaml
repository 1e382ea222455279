description: Proves the parts of the hardening that a simulated cluster enforces, and the backup schedule.
steps:
  - verify-access: {as: "system:serviceaccount:shop:deployer", verb: get, resource: secrets, namespace: shop, refused: true}
  - verify-access: {as: "system:serviceaccount:shop:deployer", verb: patch, resource: deployments.apps, namespace: shop}
  - verify-encryption: {name: shop}
  - check-backup-schedule: {max-age: 2h}
