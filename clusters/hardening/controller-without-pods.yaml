# A mistake: the controller of ReplicaSets can no longer create pods.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:controller:replicaset-controller"}
rules: [{apiGroups: [apps], resources: [replicasets], verbs: [get, list, watch]}]
