{{- define "labels" }}
    helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
    app.kubernetes.io/name: tempo
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
    app.kubernetes.io/managed-by: Helm
{{- end }}

{{- define "config" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  labels: {{- include "labels" . }}
  namespace: {{ quote .Release.Namespace }}
data:
  tempo-query.yaml: |
    backend: tempo
  tempo.yaml: |
    multitenancy_enabled: true
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
    backend_worker:
      backend_scheduler_addr: scheduler:9095
      compaction: {{ toJson .Values.backendScheduler.config.provider.compaction.compaction }}
    overrides: {{ toJson .Values.overrides }}
{{ end }}
