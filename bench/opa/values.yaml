# The policy of the README.
policy:
  services:
  - name: owner
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    annotations: {example.com/owner: tracing}
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}
