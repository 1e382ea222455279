description: Encrypts all Secrets with a new key. The old key stays for reading, until remove-encryption-key.
parameters: [name, provider]
steps:
  - add-encryption-key
  - use-encryption-key
  - rewrite-secrets
  - verify-encryption
