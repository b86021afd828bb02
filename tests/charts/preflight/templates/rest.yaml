apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: {{ include "labels" . }}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: tempo}}
  template:
    metadata:
      labels: {{ include "labels" . }}
    spec:
      containers:
      - name: tempo
        image: grafana/tempo:{{ .Values.tempo }}
        args: [-config.file=/conf/tempo.yaml]
        volumeMounts: [{name: config, mountPath: /conf}, {name: tenants, mountPath: /runtime-config}]
      volumes:
      - {name: config, configMap: {name: {{ .Release.Name }}-config}}
      - {name: tenants, configMap: {name: {{ .Release.Name }}-runtime}}
{{- range .Values.extraObjects }}
---
{{ tpl . $ }}
{{- end }}
