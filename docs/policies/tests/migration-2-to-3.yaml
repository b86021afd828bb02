# In docs/policies: tempo-admission policy test --policy migration-2-to-3.yaml tests/migration-2-to-3.yaml
tests:
- name: the legacy format still passes
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop: {ingestion_rate_limit_bytes: 1000000, ingestion_burst_size_bytes: 1000000}

- name: so do the compactor's settings
  object: &config
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-config, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      tempo.yaml: |
        storage: {trace: {backend: gcs, gcs: {bucket_name: traces}}}
        compactor: {compaction: {block_retention: 720h}}

- name: a shorter retention is not refused
  oldObject:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 720h}
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop:
            ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}
            compaction: {block_retention: 24h}

- name: nor is a workload that would not start
  configMaps: [*config]
  object:
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: tempo, labels: {app.kubernetes.io/name: tempo}}
    spec:
      template:
        spec:
          volumes: [{name: config, configMap: {name: tempo-config}}]
          containers:
          - name: tempo
            image: grafana/tempo:3.0.3
            args: [-config.file=/conf/tempo.yaml]
            volumeMounts: [{name: config, mountPath: /conf}]

- name: nor is the operator's resource
  object:
    apiVersion: tempo.grafana.com/v1alpha1
    kind: TempoStack
    metadata: {name: tempo}
    spec:
      storage: {secret: {name: bucket, type: s3}}
      extraConfig: {tempo: {sever: {}}}
