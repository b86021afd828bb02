{{- $labels := dict "app.kubernetes.io/name" "tempo" "app.kubernetes.io/instance" .Release.Name "app.kubernetes.io/version" .Values.version }}
# The tenants come first, as in tempo-distributed.
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-runtime, labels: {{ toJson $labels }}}
data:
  overrides.yaml: {{ toJson .Values.overrides }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: tempo-config, labels: {{ toJson $labels }}}
data:
  tempo.yaml: |
    multitenancy_enabled: true
    distributor: {receivers: {otlp: {protocols: {grpc: {endpoint: "0.0.0.0:4317"}}}}}
    querier: {frontend_worker: {frontend_address: "tempo-query-frontend:9095"}}
    overrides: {per_tenant_override_config: /runtime-config/overrides.yaml}
    storage: {trace: {backend: s3, s3: {bucket: hill, endpoint: s3.example.com}}}
    {{- .Values.config | nindent 4 }}
{{- range $kind, $target := dict "Deployment" "querier" "StatefulSet" "query-frontend" }}
---
apiVersion: apps/v1
kind: {{ $kind }}
metadata: {name: tempo-{{ $target }}, labels: {{ toJson $labels }}}
spec:
  selector:
    matchLabels: {app.kubernetes.io/component: {{ $target }}}
  template:
    metadata:
      labels: {{ merge (dict "app.kubernetes.io/component" $target) $labels | toJson }}
      annotations: {checksum/config: {{ sha256sum $.Values.config | quote }}}
    spec:
      containers:
        - name: tempo
          image: grafana/tempo:{{ $.Values.tag | default $.Values.version }}
          args: [-target={{ $target }}, -config.file=/conf/tempo.yaml]
          volumeMounts:
            - {name: config, mountPath: /conf}
            - {name: runtime, mountPath: /runtime-config}
      volumes:
        - {name: config, configMap: {name: tempo-config}}
        - {name: runtime, configMap: {name: tempo-runtime}}
{{- end }}
