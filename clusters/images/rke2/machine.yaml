# Pods get a resolver that is refused at once; the default would be a public one.
resolv-conf: /etc/kubernetes-resolv.conf
# The kernel's table is the host's.
kube-proxy-arg:
  - conntrack-max-per-core=0
