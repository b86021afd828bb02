apiVersion: v1
kind: ConfigMap
metadata:
  name: printer
  namespace: tempo
  labels:
    helm.sh/chart: tempo-2.2.4
    app.kubernetes.io/name: tempo
    app.kubernetes.io/instance: printer
    app.kubernetes.io/version: "2.10.8"
    app.kubernetes.io/managed-by: Helm
data:
  overrides.yaml: |
    overrides: {}
  tempo.yaml: |
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
    compactor: {compaction: {block_retention: {{ .Values.retention }}}}
