# Kubernetes 1.29. docs/releases.md explains each key.
released: 2023-12-13
supported-until: 2025-02-28
kubeadm-configuration: v1beta3
kubeadm-reads: [v1beta3]
# The proxy has no v1.29.11 to v1.29.13; the etcd of v1.29.14 may be theirs too.
images:
  v1.29.0: {etcd: 3.5.10-0, coredns: v1.11.1, pause: "3.9"}
  v1.29.3: {etcd: 3.5.12-0, coredns: v1.11.1, pause: "3.9"}
  v1.29.4: {etcd: 3.5.12-0, coredns: v1.11.1, pause: "3.9"}
  v1.29.9: {etcd: 3.5.15-0, coredns: v1.11.1, pause: "3.9"}
  v1.29.14: {etcd: 3.5.16-0, coredns: v1.11.1, pause: "3.9"}
  v1.29.15: {etcd: 3.5.16-0, coredns: v1.11.1, pause: "3.9"}
k3s:
  v1.29.4+k3s1: {etcd: 3.5.9, coredns: v1.10.1, pause: "3.6"}
rke2:
  v1.29.4+rke2r1: {etcd: 3.5.9, coredns: v1.11.1, pause: "3.6"}
