# In docs/policies: tempo-admission policy test --policy tenant-tiers.yaml tests/tenant-tiers.yaml
tests:
- name: each tier may use all that it has
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      overrides.yaml: |
        overrides:
          team-a:
            ingestion: {rate_limit_bytes: 20000000, burst_size_bytes: 30000000}
            metrics_generator: {max_active_series: 50000}
            compaction: {block_retention: 720h}
          vip-a:
            ingestion: {rate_limit_bytes: 100000000, burst_size_bytes: 100000000}
            metrics_generator: {max_active_series: 50000}
            compaction: {block_retention: 720h}

- name: no entry gets more
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      overrides.yaml: |
        overrides:
          team-a:
            ingestion: {rate_limit_bytes: 20000001, burst_size_bytes: 20000000}
            metrics_generator: {max_active_series: 50001}
            compaction: {block_retention: 721h}
          vip-a:
            ingestion: {rate_limit_bytes: 100000001, burst_size_bytes: 20000000}
            metrics_generator: {max_active_series: 50000}
            compaction: {block_retention: 720h}
          shop:
            metrics_generator: {max_active_series: 50000}
            compaction: {block_retention: 73h}
  denied:
  - {code: tenants/above-maximum, path: shop}
  - {code: tenants/above-maximum, path: team-a.ingestion.rate_limit_bytes}
  - {code: tenants/above-maximum, path: team-a.metrics_generator.max_active_series}
  - {code: tenants/above-maximum, path: team-a}
  - {code: tenants/above-maximum, path: vip-a.ingestion.rate_limit_bytes}

- name: a large burst does not lift the cap on the rate
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      overrides.yaml: |
        overrides:
          team-b:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 30000001}
            metrics_generator: {max_active_series: 50000}
          vip-b:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 100000001}
            metrics_generator: {max_active_series: 50000}
  denied:
  - {code: tenants/above-maximum, path: team-b.ingestion.burst_size_bytes}
  - {code: tenants/above-maximum, path: vip-b.ingestion.burst_size_bytes}

- name: defaults within the caps pass
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      tempo.yaml: |
        backend_worker: {compaction: {block_retention: 72h}}
        overrides:
          defaults:
            ingestion: {rate_limit_bytes: 20000000, rate_strategy: global}
            metrics_generator: {processors: [span-metrics], max_active_series: 50000}

- name: Tempo's own defaults do not
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      tempo.yaml: |
        backend_worker: {compaction: {block_retention: 72h}}
        overrides:
          defaults:
            metrics_generator: {processors: [span-metrics]}
  denied:
  - {code: configmap/defaults-above-limit, path: overrides.defaults.ingestion.rate_limit_bytes}
  - {code: configmap/defaults-above-limit, path: overrides.defaults.metrics_generator.max_active_series}
  - {code: tenants/value-not-allowed, path: overrides.defaults.ingestion.rate_strategy}

- name: no switch lifts a cap
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 3.0.3}}
    data:
      tempo.yaml: |
        backend_worker: {compaction: {block_retention: 72h}}
        metrics_generator: {limiter_type: entity}
        overrides:
          defaults:
            ingestion: {rate_limit_bytes: 20000000, rate_strategy: global}
          user_configurable_overrides: {enabled: true, client: {backend: gcs, gcs: {bucket_name: overrides}}}
  denied:
  - {code: tenants/value-not-allowed, path: metrics_generator.limiter_type}
  - {code: tenants/value-not-allowed, path: overrides.user_configurable_overrides.enabled}
