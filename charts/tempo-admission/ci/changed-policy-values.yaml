# Changes to the preset that need no webhooks of their own.
mode: enforce
policy:
  exempt: {namespaces: [sandbox, "preview-*"]}
  services:
  - {name: gateway, mode: off}
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50000000}
  configs:
  - {name: config, mode: warn}
