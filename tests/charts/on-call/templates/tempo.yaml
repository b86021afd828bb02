apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-runtime
  labels: {{- include "labels" . }}
data:
  overrides.yaml: |
    overrides: {{ toJson .Values.per_tenant_overrides }}
---
{{- include "config" . }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}-compactor
  labels: {{- include "labels" . }}
spec:
  selector: {matchLabels: {target: compactor}}
  template:
    metadata:
      labels: {target: compactor}
      annotations: {checksum/config: {{ include "config" . | sha256sum | quote }}}
    spec:
      containers:
      - name: tempo
        image: grafana/tempo:{{ .Chart.AppVersion }}
        args: [-target=compactor, -config.file=/conf/tempo.yaml]
        volumeMounts: [{name: config, mountPath: /conf}, {name: tenants, mountPath: /runtime-config}]
      volumes:
      - {name: config, configMap: {name: {{ .Release.Name }}-config}}
      - {name: tenants, configMap: {name: {{ .Release.Name }}-runtime}}
