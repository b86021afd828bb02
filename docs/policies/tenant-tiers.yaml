# Caps that hold for every tenant, with or without an entry. Those named team-* and vip-* may have more.
# Lower Tempo's default rate and retention before you enforce this policy.
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: default
retention: [{max: 72h}, {max: 30d, tenants: ["team-*", "vip-*"], exception: true}]
tenants:
- name: overrides
  limits:
  - {path: ingestion.rate_limit_bytes, max: 20MB}
  - {path: ingestion.rate_limit_bytes, max: 100MB, tenants: ["vip-*"], exception: true}
  - {path: ingestion.burst_size_bytes, max: 30MB, reason: Tempo grants the burst on top of the rate}
  - {path: ingestion.burst_size_bytes, max: 100MB, tenants: ["vip-*"], exception: true}
  - {path: metrics_generator.max_active_series, max: 50000}
configs:
- name: config
  limits:
  - {path: overrides.defaults.ingestion.rate_strategy, allowed: [global], reason: else each distributor grants the whole rate}
  - {path: overrides.user_configurable_overrides.enabled, allowed: [false], reason: no webhook sees what that API stores}
  - {path: metrics_generator.limiter_type, allowed: [series], reason: else Tempo ignores max_active_series}
