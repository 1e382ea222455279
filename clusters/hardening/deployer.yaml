# A pipeline needs no more to deploy.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: deployer, namespace: shop}
rules:
  - {apiGroups: [apps], resources: [deployments], verbs: [get, list, create, update, patch]}
  - {apiGroups: [""], resources: [services, configmaps], verbs: [get, list, create, update, patch]}
