---
apiVersion: v1
kind: Secret
metadata:
  name: tempo-secret
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "3.0.3"}
stringData:
  tempo.yaml: |
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-runtime
  namespace: tracing
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "3.0.3"}
data:
  overrides.yaml: |
    overrides:
      shop:
        ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo-config
  labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "3.0.3"}
data:
  tempo.yaml: |
    multitenancy_enabled: true
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
    overrides: {per_tenant_override_config: /runtime-config/overrides.yaml}
---
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: tempo
    labels: {app.kubernetes.io/name: tempo, app.kubernetes.io/version: "3.0.3"}
  spec:
    template:
      spec:
        containers:
        - name: tempo
          image: grafana/tempo:3.0.3
          args: [-config.file=/conf/tempo.yaml]
          volumeMounts: [{name: config, mountPath: /conf}]
        volumes: [{name: config, configMap: {name: tempo-config}}]
