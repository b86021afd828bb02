image: {registry: REGISTRY}

# If the cluster has a Tempo already, start with audit, and read the findings.
mode: enforce

certificates: {source: cert-manager}

policy:
  # Replace these two limits with your own.
  retention: [{max: 90d}]
  tenants:
  - name: overrides
    limits:
    - {path: ingestion.rate_limit_bytes, max: 50MB}

scan: {enabled: true, podMonitors: true}

# Use the labels that your Prometheus selects.
serviceMonitor: {enabled: true, labels: {release: kube-prometheus-stack}}
prometheusRule: {enabled: true, labels: {release: kube-prometheus-stack}}
dashboard: {enabled: true}
