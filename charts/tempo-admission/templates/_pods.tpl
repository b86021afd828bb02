{{/* What every pod of the chart has: its user, how it gets the image, and where it may run. */}}
{{- define "tempo-admission.podSettings" -}}
securityContext:
  runAsNonRoot: true
  {{- /* On OpenShift the namespace has users of its own. */}}
  {{- if not (or (eq .Values.certificates.source "openshift") (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  {{- end }}
  seccompProfile: {type: RuntimeDefault}
{{- range $field := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if the webhook reads ConfigMaps. With --reuse-values, an earlier release has no `readConfigMaps` at all. */}}
{{- define "tempo-admission.readsConfigMaps" -}}
{{- if (.Values.readConfigMaps).enabled }}true{{ end }}
{{- end }}

{{/* Not empty if the webhook sends requests, and so needs a token and a way to the API server. */}}
{{- define "tempo-admission.callsApiServer" -}}
{{- if or (.Values.readConfigMaps).enabled (.Values.events).enabled }}true{{ end }}
{{- end }}
