{{- if .Values.serviceAccount.create }}
# Only readConfigMaps and events give it a role, and the pods its token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "tempo-admission.serviceAccount" . | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
  {{- with .Values.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
automountServiceAccountToken: false
{{- end }}
