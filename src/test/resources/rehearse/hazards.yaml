# a budget without room, whose pods share a node
apiVersion: v1
kind: Namespace
metadata: {name: budget}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: budget}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: web}}}
      containers: [{name: web, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: budget}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
---
# two budgets on one pod
apiVersion: v1
kind: Namespace
metadata: {name: two-budgets}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: two-budgets}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, tier: front}}
    spec:
      containers: [{name: web, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: two-budgets}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: front, namespace: two-budgets}
spec: {maxUnavailable: 1, selector: {matchLabels: {tier: front}}}
---
# a fail-closed webhook over its own namespace
apiVersion: v1
kind: Namespace
metadata: {name: webhook}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: guard, namespace: webhook}
spec:
  replicas: 1
  selector: {matchLabels: {app: guard}}
  template:
    metadata: {labels: {app: guard}}
    spec:
      containers: [{name: guard, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
apiVersion: v1
kind: Service
metadata: {name: guard, namespace: webhook}
spec: {selector: {app: guard}, ports: [{port: 443, targetPort: 8080}]}
---
# a bare pod
apiVersion: v1
kind: Namespace
metadata: {name: bare}
---
apiVersion: v1
kind: Pod
metadata: {name: import, namespace: bare}
spec:
  containers: [{name: import, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
# a workload that fits one node
apiVersion: v1
kind: Namespace
metadata: {name: one-node}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: search, namespace: one-node}
spec:
  replicas: 2
  selector: {matchLabels: {app: search}}
  template:
    metadata: {labels: {app: search}}
    spec:
      nodeSelector: {kubernetes.io/hostname: worker-1}
      containers: [{name: search, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
# anti-affinity with as many replicas as nodes
apiVersion: v1
kind: Namespace
metadata: {name: anti-affinity}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cache, namespace: anti-affinity}
spec:
  replicas: 3
  selector: {matchLabels: {app: cache}}
  template:
    metadata: {labels: {app: cache}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}
      containers: [{name: cache, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
# a volume bound to a node
apiVersion: v1
kind: Namespace
metadata: {name: volume}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: queue-0}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: manual
  hostPath: {path: /var/lib/queue, type: DirectoryOrCreate}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-2]}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: queue, namespace: volume}
spec:
  replicas: 1
  serviceName: queue
  selector: {matchLabels: {app: queue}}
  template:
    metadata: {labels: {app: queue}}
    spec:
      containers:
        - name: queue
          image: example.com/web:1
          resources: {requests: {cpu: 10m}}
          volumeMounts: [{name: data, mountPath: /var/lib/queue}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: manual
        resources: {requests: {storage: 1Gi}}
---
# too little room with one node away
apiVersion: v1
kind: Namespace
metadata: {name: room}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: render, namespace: room}
spec:
  replicas: 3
  selector: {matchLabels: {app: render}}
  template:
    metadata: {labels: {app: render}}
    spec:
      containers: [{name: render, image: example.com/web:1, resources: {requests: {cpu: 5}}}]
---
# a DaemonSet with a budget
apiVersion: v1
kind: Namespace
metadata: {name: daemonset}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: daemonset}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      containers: [{name: agent, image: example.com/web:1, resources: {requests: {cpu: 10m}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: agent, namespace: daemonset}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: agent}}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
  - name: pods.guard.example.com
    failurePolicy: Fail
    sideEffects: None
    admissionReviewVersions: [v1]
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: webhook}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
    clientConfig: {service: {namespace: webhook, name: guard, path: /validate}}
---
# no hazard: pods that start one after the other, and so need long to move
apiVersion: v1
kind: Namespace
metadata: {name: slow}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shards, namespace: slow}
spec:
  replicas: 24
  serviceName: shards
  selector: {matchLabels: {app: shards}}
  template:
    metadata: {labels: {app: shards}}
    spec:
      containers: [{name: shards, image: example.com/web:1}]
