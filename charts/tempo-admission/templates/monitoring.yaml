{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "tempo-admission.fullname" . | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- merge (include "tempo-admission.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:{{/* Of the webhook's Service and the scanner's. */}}
      {{- omit (include "tempo-admission.selectorLabels" . | fromYaml) "app.kubernetes.io/component" | toYaml | nindent 6 }}
  endpoints:
    - port: http-metrics
      {{- with .Values.serviceMonitor.interval }}
      interval: {{ . }}
      {{- end }}
      {{- with .Values.serviceMonitor.relabelings }}
      relabelings:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- if .Values.prometheusRule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "tempo-admission.fullname" . | quote }}
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- merge (include "tempo-admission.labels" . | fromYaml) .Values.prometheusRule.labels | toYaml | nindent 4 }}
spec:
  {{- $rules := .Files.Get "files/prometheus-rules.yaml" }}
  {{- $rules = replace `"tempo-admission"` (include "tempo-admission.namespace" . | quote) $rules }}
  {{- if eq .Values.certificates.source "cert-manager" }}
  {{- /* A short certificate always expires soon. The alert is for a renewal that is overdue. */}}
  {{- $overdue := div (include "tempo-admission.seconds" (include "tempo-admission.certificateTimes" . | fromYaml).renewBefore) 2 }}
  {{- if lt $overdue (mul 14 86400) }}
  {{- $rules = replace "14 * 86400" (toString $overdue) $rules }}
  {{- end }}
  {{- end }}
  {{- $rules | nindent 2 }}
{{- end }}
{{- if .Values.dashboard.enabled }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "tempo-admission.fullname" . }}-dashboard
  namespace: {{ include "tempo-admission.namespace" . | quote }}
  labels:
    {{- merge (include "tempo-admission.labels" . | fromYaml) .Values.dashboard.labels | toYaml | nindent 4 }}
  {{- with .Values.dashboard.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  tempo-admission.json: |-
    {{- .Files.Get "files/dashboard.json" | nindent 4 }}
{{- end }}
