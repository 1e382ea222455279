# The optional fields that each kubeadm from 1.29 to 1.37 writes (cmd/kubeadm/app/phases/addons). Values do not count.
# The items of a list are found by their names.
Deployment coredns:
  spec:
    template:
      spec:
        affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: ~}}
        nodeSelector: ~
        priorityClassName: ~
        tolerations: ~
        containers:
          - name: coredns
            args: ~
            resources: {limits: {memory: ~}, requests: {cpu: ~, memory: ~}}
            ports: [{name: dns}, {name: dns-tcp}, {name: metrics}]
            livenessProbe: {httpGet: ~, initialDelaySeconds: ~}
            readinessProbe: {httpGet: ~}
            securityContext: {allowPrivilegeEscalation: ~, capabilities: {add: ~, drop: ~}, readOnlyRootFilesystem: ~}
            volumeMounts: [{name: config-volume, readOnly: ~}]
        volumes: [{name: config-volume, configMap: {items: ~}}]
Service kube-dns:
  metadata:
    annotations: {prometheus.io/port: ~, prometheus.io/scrape: ~}
    labels: {kubernetes.io/cluster-service: ~, kubernetes.io/name: ~}
  spec:
    ports: [{name: dns}, {name: dns-tcp}, {name: metrics}]
DaemonSet kube-proxy:
  spec:
    template:
      spec:
        nodeSelector: ~
        priorityClassName: ~
        tolerations: ~
        containers:
          - name: kube-proxy
            env: [{name: NODE_NAME}]
            securityContext: {privileged: ~}
            volumeMounts: [{name: xtables-lock}, {name: lib-modules, readOnly: ~}]
        volumes: [{name: xtables-lock}, {name: lib-modules}]
