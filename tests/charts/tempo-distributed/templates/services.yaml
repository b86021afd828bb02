{{- $table := .Files.Get "components.yaml" | fromYaml }}
{{- range $row := $table.services }}
{{- if include "rendered" (list $ $row) }}
{{- $component := $row.component | default $row.name }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "fullname" $ }}-{{ $row.name }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "labels" $ | nindent 4 }}
    app.kubernetes.io/component: {{ $component }}
    {{- with $row.labels }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- if hasKey $row "annotations" }}
  annotations: {{ with $row.annotations }}{{ toJson . }}{{ else }}{{ kindIs "map" $row.annotations | ternary "{}" "" }}{{ end }}
  {{- end }}
spec:
  {{- if $row.headless }}
  clusterIP: None
  {{- end }}
  {{- if $row.notReady }}
  publishNotReadyAddresses: true
  {{- end }}
  selector:
    {{- include "selector" $ | nindent 4 }}
    {{- $row.select | default (dict "app.kubernetes.io/component" $component) | toYaml | nindent 4 }}
  ports:
    {{- range $name := $row.ports }}
    {{- $ports := ternary (ternary $table.receivers list $.Values.everything) (list (index $table.ports $name)) (eq $name "receivers") }}
    {{- range $port := $ports }}
    {{- if not (and (eq (first $port) "distributor-opencensus") (eq $.Values.chart "4.7.0")) }}
    - name: {{ index $port 0 }}
      port: {{ index $port 1 }}
      targetPort: {{ index $port 2 }}
      protocol: {{ if gt (len $port) 3 }}{{ index $port 3 }}{{ else }}TCP{{ end }}
    {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
