{{- if .Values.networkPolicy.enabled }}
# Tempo's components trust any X-Scope-OrgID, and their Services bypass the gateway.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{ toJson .Values.networkPolicy.tempoLabels }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: NotIn, values: [gateway, enterprise-gateway]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{ toJson .Values.networkPolicy.tempoLabels }}
        {{- if eq .Values.backend "admin-api" }}
        - podSelector:
            matchLabels: {app.kubernetes.io/name: {{ .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}
        {{- end }}
        {{- with .Values.networkPolicy.alsoFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
{{- else if and (eq .Values.backend "gateway") (kindIs "invalid" .Values.networkPolicy.enabled) (include "tempo-tenants.endsAccess" .) }}
{{- /* A revocation may leave the value unset. Helm would then delete a NetworkPolicy that an earlier revision has created. */}}
{{- $stored := lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace (include "tempo-tenants.fullname" .) }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $stored) .Release.Name }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "tempo-tenants.metadata" . | nindent 2 }}
spec:
  {{- toYaml $stored.spec | nindent 2 }}
{{- end }}
{{- end }}
