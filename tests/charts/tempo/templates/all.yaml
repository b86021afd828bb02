{{- define "fullname" -}}
{{ if contains "tempo" .Release.Name }}{{ .Release.Name }}{{ else }}{{ .Release.Name }}-tempo{{ end }}
{{- end }}
{{- define "selector" -}}
app.kubernetes.io/name: tempo
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}
{{- define "labels" -}}
helm.sh/chart: tempo-{{ .Chart.Version }}
{{ include "selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}
{{- define "ports" }}
    - {name: tempo-jaeger-thrift-compact, port: 6831, targetPort: 6831, protocol: UDP}
    - {name: tempo-jaeger-thrift-binary, port: 6832, targetPort: 6832, protocol: UDP}
    - {name: tempo-prom-metrics, port: 3200, targetPort: 3200}
    - {name: tempo-jaeger-thrift-http, port: 14268, targetPort: 14268}
    - {name: grpc-tempo-jaeger, port: 14250, targetPort: 14250}
    - {name: tempo-zipkin, port: 9411, targetPort: 9411}
    - {name: tempo-otlp-legacy, port: 55680, targetPort: 55680}
    - {name: tempo-otlp-http-legacy, port: 55681, targetPort: 55681}
    - {name: grpc-tempo-otlp, port: 4317, targetPort: 4317}
    - {name: tempo-otlp-http, port: 4318, targetPort: 4318}
{{- end }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
spec:
  selector: {{- include "selector" . | nindent 4 }}
  ports: {{- include "ports" . }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "fullname" . }}-headless
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "labels" . | nindent 4 }}
    prometheus.io/service-monitor: "false"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "selector" . | nindent 4 }}
  ports: {{- include "ports" . }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tempo
  namespace: {{ .Release.Namespace }}
  labels: {{- include "labels" . | nindent 4 }}
data:
  overrides.yaml: |
    overrides:
    {{- if .Values.everything }}
      team-a:
        ingestion:
          rate_limit_bytes: 15000000
          burst_size_bytes: 20000000
    {{- else }} {}
    {{- end }}
  tempo.yaml: |
    multitenancy_enabled: {{ .Values.everything }}
    overrides:
      per_tenant_override_config: /conf/overrides.yaml
    server: {http_listen_port: 3200}
    storage:
      trace:
        backend: local
        local: {path: /var/tempo/traces}
        wal: {path: /var/tempo/wal}
