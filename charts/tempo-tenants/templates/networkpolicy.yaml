{{- $name := include "tempo-tenants.fullname" . }}
{{- $scaleDownName := printf "%s-scale-down" $name }}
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
---
# The rollout-operator refuses a scale-down of live-stores unless it can call their HTTP port. It needs no other component.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- set (include "tempo-tenants.metadata" . | fromYaml) "name" $scaleDownName | toYaml | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{ toJson .Values.networkPolicy.tempoLabels }}
    matchExpressions:
      - {key: app.kubernetes.io/component, operator: In, values: [live-store]}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: rollout-operator}
      ports: [{port: http-metrics, protocol: TCP}]
{{- else if and (eq .Values.backend "gateway") (kindIs "invalid" .Values.networkPolicy.enabled) (include "tempo-tenants.endsAccess" .) }}
{{- /* A revocation may leave the value unset. Helm would then delete the NetworkPolicies that an earlier revision has created. */}}
{{- range list $name $scaleDownName }}
{{- $stored := lookup "networking.k8s.io/v1" "NetworkPolicy" $.Release.Namespace . }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $stored) $.Release.Name }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- set (include "tempo-tenants.metadata" $ | fromYaml) "name" . | toYaml | nindent 2 }}
spec:
  {{- toYaml $stored.spec | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
