# The first matching rule counts. The last one gives "rehearse --audit-log" all requests of service accounts.
apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - {level: Metadata, resources: [{group: "", resources: [secrets, configmaps]}]}
  - {level: RequestResponse, resources: [{group: "", resources: [pods]}, {group: apps, resources: [deployments]}]}
  - {level: None, resources: [{group: "", resources: [events]}]}
  - {level: Metadata, userGroups: ["system:serviceaccounts"]}
