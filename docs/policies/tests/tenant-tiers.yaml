# In docs/policies: tempo-admission policy test --policy tenant-tiers.yaml tests/tenant-tiers.yaml
tests:
- name: each tier may use all that it has
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          free-a:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 72h}
          team-a:
            ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 720h}
          vip-a:
            ingestion: {rate_limit_bytes: 100000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 720h}

- name: no tier gets more
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          free-a:
            ingestion: {rate_limit_bytes: 1000001, burst_size_bytes: 20000000}
            compaction: {block_retention: 721h}
          free-b:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 73h}
          team-a:
            ingestion: {rate_limit_bytes: 15000001, burst_size_bytes: 20000000}
            compaction: {block_retention: 721h}
          vip-a:
            ingestion: {rate_limit_bytes: 100000001, burst_size_bytes: 20000000}
            compaction: {block_retention: 721h}
  denied:
  - {code: tenants/above-maximum, path: free-a.ingestion.rate_limit_bytes}
  - {code: tenants/above-maximum, path: team-a.ingestion.rate_limit_bytes}
  - {code: tenants/above-maximum, path: vip-a.ingestion.rate_limit_bytes}
  - {code: tenants/above-maximum, path: free-a}
  - {code: tenants/above-maximum, path: team-a}
  - {code: tenants/above-maximum, path: vip-a}
  - {code: tenants/above-maximum, path: free-b}

- name: no tier gets a rate of 0
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          free-a: {ingestion: {rate_limit_bytes: 0, burst_size_bytes: 20000000}}
          team-a: {ingestion: {rate_limit_bytes: 0, burst_size_bytes: 20000000}}
          vip-a: {ingestion: {rate_limit_bytes: 0, burst_size_bytes: 20000000}}
  denied:
  - {code: tenants/below-minimum, path: free-a.ingestion.rate_limit_bytes}
  - {code: tenants/below-minimum, path: team-a.ingestion.rate_limit_bytes}
  - {code: tenants/below-minimum, path: vip-a.ingestion.rate_limit_bytes}

- name: a name must have a tier
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}}
  denied: [tenants/name-not-allowed]

- name: a rate may change by half, and no more
  oldObject: &stored
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          team-a: {ingestion: {rate_limit_bytes: 2000000, burst_size_bytes: 20000000}}
          team-b: {ingestion: {rate_limit_bytes: 2000000, burst_size_bytes: 20000000}}
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          team-a: {ingestion: {rate_limit_bytes: 3000000, burst_size_bytes: 20000000}}
          team-b: {ingestion: {rate_limit_bytes: 3000001, burst_size_bytes: 20000000}}
  denied: [{code: tenants/change-too-large, path: team-b.ingestion.rate_limit_bytes}]

- name: a tenant cannot be removed by accident
  oldObject: *stored
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          team-a: {ingestion: {rate_limit_bytes: 2000000, burst_size_bytes: 20000000}}
  denied: [tenants/removed]

- name: it can be removed on purpose
  oldObject: *stored
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: tempo-runtime
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}
      annotations: {example.com/remove-tenants: team-b}
    data:
      overrides.yaml: |
        overrides:
          team-a: {ingestion: {rate_limit_bytes: 2000000, burst_size_bytes: 20000000}}

- name: the ConfigMap cannot be deleted
  oldObject: *stored
  denied: [tenants/delete-protected]
