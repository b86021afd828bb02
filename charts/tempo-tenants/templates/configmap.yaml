{{- include "tempo-tenants.check" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
    tempo-admission.io/tenants: "true"
  annotations:
    tempo-admission.io/backend: {{ .Values.backend }}
    # It is written even if empty, because Helm does not remove what only a failed upgrade has added.
    tempo-admission.io/limits: {{ include "tempo-tenants.limitsRevision" . | quote }}
    # Argo CD applies nothing else if the webhook refuses the declaration.
    argocd.argoproj.io/sync-wave: "-1"
    {{- with include "tempo-tenants.valuelessKeys" . }}
    tempo-admission.io/valueless-keys: {{ quote . }}
    {{- end }}
data:
  tenants.yaml: |
    {{- include "tempo-tenants.declaration" . | nindent 4 }}
