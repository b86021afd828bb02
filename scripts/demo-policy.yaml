# The README's rules, which `make run` serves, and a namespace that only audits.
policy:
  services:
  - name: owner
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    annotations: {example.com/owner: tracing}
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}
  namespaceModes:
  - {namespaces: [staging], mode: audit}
