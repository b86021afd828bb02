{{- $tempo := .Values.tempo }}
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo}
data:
  overrides.yaml: |
    overrides: {{- toYaml $tempo.per_tenant_overrides | nindent 6 }}
  tempo.yaml: |
    multitenancy_enabled: {{ $tempo.multitenancyEnabled }}
    server: {{- toYaml $tempo.server | nindent 6 }}
    {{- if ne .Chart.Version "2.2.4" }}
    distributor: {receivers: {opencensus: null}}
    {{- end }}
    ingester: {{- toYaml $tempo.ingester | nindent 6 }}
    compactor:
      compaction:
        block_retention: {{ $tempo.retention }}
    overrides: {per_tenant_override_config: /conf/overrides.yaml}
    storage:
      trace: {backend: local, local: {path: /var/tempo/traces}, wal: {path: /var/tempo/wal}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tempo}
spec:
  template:
    spec:
      containers:
        - name: tempo
          image: grafana/tempo:{{ $tempo.tag | default .Chart.AppVersion }}
          args: [-config.file=/conf/tempo.yaml, -mem-ballast-size-mbs=1024]
          volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: tempo}}]
