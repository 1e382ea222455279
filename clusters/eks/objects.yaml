# An EKS cluster for "rehearse": two node groups, a self-managed node, and a pod on Fargate.
apiVersion: v1
kind: Node
metadata:
  name: general-1
  labels: {kubernetes.io/hostname: general-1, topology.kubernetes.io/zone: a, eks.amazonaws.com/nodegroup: general}
spec: {}
status:
  allocatable: {cpu: "2", memory: 8Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.36.8-eks-1a2b3c4}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: general-2
  labels: {kubernetes.io/hostname: general-2, topology.kubernetes.io/zone: b, eks.amazonaws.com/nodegroup: general}
spec: {}
status:
  allocatable: {cpu: "2", memory: 8Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.36.8-eks-1a2b3c4}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: search-1
  labels: {kubernetes.io/hostname: search-1, topology.kubernetes.io/zone: a, eks.amazonaws.com/nodegroup: search}
spec: {}
status:
  allocatable: {cpu: "2", memory: 8Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.36.8-eks-1a2b3c4}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: own-1
  labels: {kubernetes.io/hostname: own-1, topology.kubernetes.io/zone: a}
spec: {}
status:
  allocatable: {cpu: "2", memory: 8Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.36.8-eks-1a2b3c4}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: v1
kind: Node
metadata:
  name: fargate-1
  labels: {kubernetes.io/hostname: fargate-1, topology.kubernetes.io/zone: a, eks.amazonaws.com/compute-type: fargate}
spec: {taints: [{key: eks.amazonaws.com/compute-type, value: fargate, effect: NoSchedule}]}
status:
  allocatable: {cpu: "2", memory: 8Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.36.8-eks-1a2b3c4}
  conditions: [{type: Ready, status: "True"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: coredns, namespace: kube-system}
spec:
  replicas: 2
  selector: {matchLabels: {app: coredns}}
  template:
    metadata: {labels: {app: coredns}}
    spec:
      containers: [{name: main, image: coredns, resources: {requests: {cpu: 100m}}}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: kube-proxy, namespace: kube-system}
spec:
  selector: {matchLabels: {app: kube-proxy}}
  template:
    metadata: {labels: {app: kube-proxy}}
    spec:
      containers: [{name: main, image: kube-proxy, resources: {requests: {cpu: 100m}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      nodeSelector: {eks.amazonaws.com/nodegroup: general}
      containers: [{name: main, image: web, resources: {requests: {cpu: 100m}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: search, namespace: default}
spec:
  replicas: 1
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec:
      nodeSelector: {eks.amazonaws.com/nodegroup: search}
      containers: [{name: main, image: search, resources: {requests: {cpu: 100m}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports, namespace: default}
spec:
  replicas: 1
  selector: {matchLabels: {app: reports}}
  template:
    metadata: {labels: {app: reports}}
    spec:
      nodeSelector: {eks.amazonaws.com/compute-type: fargate}
      tolerations: [{key: eks.amazonaws.com/compute-type, operator: Exists}]
      containers: [{name: main, image: reports, resources: {requests: {cpu: 100m}}}]
