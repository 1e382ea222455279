# Wrong: this level writes the content of Secrets into the log.
apiVersion: audit.k8s.io/v1
kind: Policy
rules: [{level: RequestResponse, resources: [{group: "", resources: [secrets]}]}]
