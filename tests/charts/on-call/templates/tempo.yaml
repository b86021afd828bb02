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
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-backend-worker
  labels: {{- include "labels" . }}
spec:
  serviceName: backend-worker
  selector: {matchLabels: {target: backend-worker}}
  template:
    metadata:
      labels: {target: backend-worker}
      annotations: {checksum/config: {{ (include "config" . | fromYaml).data | toYaml | sha256sum | quote }}}
    spec:
      containers:
      - name: tempo
        image: grafana/tempo:{{ .Chart.AppVersion }}
        args: [-target=backend-worker, -config.file=/conf/tempo.yaml]
        volumeMounts: [{name: config, mountPath: /conf}, {name: tenants, mountPath: /runtime-config}]
      volumes:
      - {name: config, configMap: {name: {{ .Release.Name }}-config}}
      - {name: tenants, configMap: {name: {{ .Release.Name }}-runtime}}
