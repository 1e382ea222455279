# An EKS cluster with ARM nodes, a group of GPU nodes that is scaled to zero, and a further add-on.
name: mixed
region: eu-west-1
version: "1.35"
role: arn:aws:iam::123456789012:role/mixed-cluster
subnets: [subnet-0a, subnet-0b]
node-groups:
  system: {role: "arn:aws:iam::123456789012:role/mixed-nodes", instance-type: m7g.large, nodes: 3}
  gpu: {role: "arn:aws:iam::123456789012:role/mixed-nodes", instance-type: g5.xlarge, nodes: 0, max: 4}
add-ons:
  vpc-cni:
  coredns:
  kube-proxy:
  eks-pod-identity-agent:
