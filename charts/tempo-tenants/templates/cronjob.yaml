{{- if eq .Values.backend "gateway" }}
# A password file has no expiry. This also revokes if an upgrade stored the declaration, but failed before its hook,
# and if a restored backup brought a removed token back.
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
  annotations:
    # Argo CD stops a sync at a CronJob whose last run failed, so it comes after the Job that repairs the cause.
    argocd.argoproj.io/sync-wave: "3"
spec:
  schedule: {{ .Values.gateway.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      {{- include "tempo-tenants.job" . | nindent 6 }}
{{- end }}
