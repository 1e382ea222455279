# Cuts the paths that verify-network tests.
apiVersion: v1
kind: Namespace
metadata: {name: firedrill-network}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: firedrill-network}
spec: {podSelector: {}, policyTypes: [Ingress]}
