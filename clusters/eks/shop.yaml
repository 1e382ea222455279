# An EKS cluster. The roles and the subnets must exist. docs/eks.md explains each key.
name: shop
region: us-east-1
version: "1.36"
role: arn:aws:iam::123456789012:role/shop-cluster
subnets: [subnet-0a, subnet-0b, subnet-0c]
node-groups:
  general:
    role: arn:aws:iam::123456789012:role/shop-nodes
    instance-type: m6i.xlarge
    nodes: 6
    min: 3
    max: 12
    max-unavailable: 2
  search:
    role: arn:aws:iam::123456789012:role/shop-nodes
    instance-type: r6i.4xlarge
    nodes: 2
    strategy: minimal
fargate-profiles:
  reports: {role: "arn:aws:iam::123456789012:role/shop-fargate", namespace: reports}
add-ons:
  vpc-cni:
  coredns:
  kube-proxy:
  aws-ebs-csi-driver: {role: "arn:aws:iam::123456789012:role/shop-volumes"}
