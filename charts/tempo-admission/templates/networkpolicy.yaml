{{- if .Values.networkPolicy.enabled }}
# In: the webhook port from anywhere, because a NetworkPolicy cannot name the API server. Out: nothing,
# unless the webhook reads ConfigMaps or records Events. Ports are numbers, because OVN-Kubernetes takes a name for all ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "tempo-admission.fullname" . | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- include "tempo-admission.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "tempo-admission.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - {port: {{ .Values.containerPort }}, protocol: TCP}
    - ports:
        - {port: {{ .Values.metricsPort }}, protocol: TCP}
      {{- with .Values.networkPolicy.metricsFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
  {{- if include "tempo-admission.callsApiServer" . }}
  {{- /* A NetworkPolicy sees the port behind the API server's Service, which differs between clusters. */}}
  egress:
    {{- (.Values.readConfigMaps).egress | default (fromYamlArray "[{ports: [{port: 443}, {port: 6443}, {port: 8443}]}]") | toYaml | nindent 4 }}
  {{- end }}
{{- end }}
