{{- define "labels" }}
    helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
    app.kubernetes.io/name: tempo
    app.kubernetes.io/instance: {{ .Release.Name }}
    app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
    app.kubernetes.io/managed-by: Helm
{{- end }}

{{/* The checksum is of this text, so its layout is that of rendered_config() in tests/support/sequences/releases.py. */}}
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
    {{ "" }}
  tempo.yaml: |
    multitenancy_enabled: true
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
    compactor: {{ toJson .Values.compactor.config }}
    overrides: {{ toJson .Values.overrides }}
{{ end }}
