# Kubernetes 1.30. docs/releases.md explains each key.
released: 2024-04-17
supported-until: 2025-06-28
kubeadm-configuration: v1beta3
kubeadm-reads: [v1beta3]
images:
  v1.30.0: {etcd: 3.5.12-0, coredns: v1.11.1, pause: "3.9"}
  v1.30.4: {etcd: 3.5.12-0, coredns: v1.11.1, pause: "3.9"}
  v1.30.5: {etcd: 3.5.15-0, coredns: v1.11.3, pause: "3.9"}
  v1.30.14: {etcd: 3.5.15-0, coredns: v1.11.3, pause: "3.9"}
k3s:
  v1.30.3+k3s1: {etcd: 3.5.13, coredns: v1.10.1, pause: "3.6"}
rke2:
  v1.30.4+rke2r1: {etcd: 3.5.13, coredns: v1.11.1, pause: "3.6"}
removed:
  flags:
    kubelet: [azure-container-registry-config]
  feature-gates: [APISelfSubjectReview, CSIMigrationAzureFile, ExpandedDNSConfig, ExperimentalHostUserNamespaceDefaulting,
      IPTablesOwnershipCleanup, KubeletPodResources, KubeletPodResourcesGetAllocatable, LegacyServiceAccountTokenTracking,
      MinimizeIPTablesRestore, ProxyTerminatingEndpoints, RemoveSelfLink, SecurityContextDeny]
  admission-plugins: [SecurityContextDeny]
locked-feature-gates: {AdmissionWebhookMatchConditions: true, AggregatedDiscoveryEndpoint: true, CloudDualStackNodeIPs: true,
      ConsistentHTTPGetHandlers: true, HPAContainerMetrics: true, LegacyServiceAccountTokenCleanUp: true,
      MinDomainsInPodTopologySpread: true, NewVolumeManagerReconstruction: true, PodHostIPs: true, PodSchedulingReadiness: true,
      StableLoadBalancerNodeSet: true, ValidatingAdmissionPolicy: true, ZeroLimitedNominalConcurrencyShares: true}
deprecated:
  apis:
    - {version: authentication.k8s.io/v1beta1, kind: SelfSubjectReview, removed-in: "1.33"}
    - {version: networking.k8s.io/v1alpha1, kind: IPAddress, removed-in: "1.33"}
    - {version: networking.k8s.io/v1alpha1, kind: ServiceCIDR, removed-in: "1.33"}
