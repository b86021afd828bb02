# In docs/policies: tempo-admission policy test --policy prometheus-only.yaml tests/prometheus-only.yaml
tests:
- name: a component is annotated
  object:
    apiVersion: v1
    kind: Service
    metadata:
      name: tempo-querier
      labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/component: querier}
    spec: {ports: [{name: http-metrics, port: 3200}]}
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "3200"}

- name: tenants are not checked
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-runtime, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      overrides.yaml: |
        overrides:
          shop: {ingestion: {rate_limit_bytes: 1000000, burst_size_bytes: 20000000}}
  selected: false

- name: nor is a declaration
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-tenants, labels: {tempo-admission.io/tenants: "true"}}
    data:
      tenants.yaml: |
        tenants: [{name: shop}]
  selected: false

- name: nor is tempo.yaml
  object:
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: tempo-config, labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: 2.10.8}}
    data:
      tempo.yaml: |
        storage: {trace: {backend: gcs, gcs: {bucket_name: traces}}}
  selected: false

- name: nor is the operator's resource
  object:
    apiVersion: tempo.grafana.com/v1alpha1
    kind: TempoStack
    metadata: {name: tempo}
    spec:
      storage: {secret: {name: bucket, type: s3}}
      extraConfig: {tempo: {sever: {}}}
  selected: false
