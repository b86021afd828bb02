apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-config
  labels: {{ include "labels" . }}
data:
  tempo.yaml: |
    multitenancy_enabled: true
    storage: {trace: {backend: gcs, gcs: {bucket_name: spans}}}
    overrides: {per_tenant_override_config: /runtime-config/overrides.yaml}
    {{ hasPrefix "2." .Values.tempo | ternary "compactor" "backend_worker" }}:
      compaction:
        block_retention: {{ .Values.retention -}}
