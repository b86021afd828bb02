# The policy of the README.
policy:
  preset: recommended
  severity: {configmap/defaults-above-limit: error}  # The cap also applies to Tempo's defaults.
  services:
  - name: http-port-metrics  # Turns on a built-in rule, for a Tempo without a chart.
  - name: owner
    selector: {matchLabels: {app.kubernetes.io/name: tempo}}
    annotations: {example.com/owner: tracing}
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}
