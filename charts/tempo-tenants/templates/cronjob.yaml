{{- $isNeeded := false }}
{{- $lists := include "tempo-tenants.lists" . | fromJson }}
{{- range concat ($lists.tenants | default list) ($lists.access_policies | default list) ($lists.tokens | default list) }}
{{- $isNeeded = or $isNeeded .expiration .rotation .secretNamespace (eq (.status | default "") "inactive") }}
{{- end }}
{{- if and $isNeeded (eq .Values.backend "gateway") }}
# A password file has no expiry. This also revokes if an upgrade stored the declaration, but failed before its hook.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
spec:
  schedule: {{ .Values.gateway.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      {{- include "tempo-tenants.job" . | nindent 6 }}
{{- end }}
