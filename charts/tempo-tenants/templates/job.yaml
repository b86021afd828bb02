{{- $ownRollback := and (or .Values.strict .Values.policyConfigMap) (include "tempo-tenants.seesCluster" .) -}}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
  # The Job stays until the next one, because its log is the audit trail.
  annotations:
    helm.sh/hook: post-install,post-upgrade{{ if not $ownRollback }},post-rollback{{ end }}
    helm.sh/hook-delete-policy: before-hook-creation
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/sync-wave: "2"
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  {{- include "tempo-tenants.job" . | nindent 2 }}
{{- if $ownRollback }}
---
# A failed hook leaves the release pending-rollback, which blocks every revocation. This Job is therefore never strict.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "tempo-tenants.fullname" . }}-rollback
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "tempo-tenants.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-rollback
    helm.sh/hook-delete-policy: before-hook-creation
spec:
  {{- include "tempo-tenants.job" (set (pick . "Values" "Release" "Chart" "Capabilities") "IsRollback" true) | nindent 2 }}
{{- end }}
