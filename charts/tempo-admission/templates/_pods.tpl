{{/* What every pod of the chart has: its user, how it gets the image, and where it may run. */}}
{{- define "tempo-admission.podSettings" -}}
securityContext:
  {{- include "tempo-admission.podSecurityContext" . | nindent 2 }}
{{- range $field := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
{{- with get $.Values $field }}
{{ dict $field . | toYaml }}
{{- end }}
{{- end }}
{{- end }}

{{/* For the pods beside the webhook's. A rule that keeps its replicas apart could leave no node for them. */}}
{{- define "tempo-admission.nodeAffinity" -}}
{{- with (.Values.affinity).nodeAffinity -}}
affinity: {nodeAffinity: {{ toJson . }}}
{{- end }}
{{- end }}

{{/*
The labels and annotations of a component's pods. Takes [root, component]. The API server is in no service mesh, so the pods
opt out unless the values say otherwise. Istio's label would win over a user's annotation or revision, so it is then left out.
Without its label, Gardener gives a pod a DNS name for the API server, and the webhook's NetworkPolicy allows no DNS.
*/}}
{{- define "tempo-admission.podMetadata" -}}
{{- $values := (first .).Values }}
{{- $own := set (include "tempo-admission.selectorLabels" (first .) | fromYaml) "app.kubernetes.io/component" (last .) }}
{{- $labels := merge $own $values.podLabels $values.commonLabels (dict "istio.io/dataplane-mode" "none" "apiserver-proxy.networking.gardener.cloud/inject" "disable") }}
{{- $annotations := merge (dict) $values.podAnnotations (dict "linkerd.io/inject" "disabled") }}
{{- if not (or (hasKey $annotations "sidecar.istio.io/inject") (hasKey $labels "istio.io/rev")) }}
{{- $_ := merge $labels (dict "sidecar.istio.io/inject" "false") }}
{{- end }}
{{- dict "labels" $labels "annotations" $annotations | toYaml }}
{{- end }}

{{/*
Not empty if the webhook reads ConfigMaps. By default it does, unless its account is `default`, which other pods share. With
--reuse-values, an earlier release has no `readConfigMaps` at all, and gets no new permission.
*/}}
{{- define "tempo-admission.readsConfigMaps" -}}
{{- with .Values.readConfigMaps }}
{{- if ternary .enabled (ne (include "tempo-admission.serviceAccount" $) "default") (kindIs "bool" .enabled) }}true{{ end }}
{{- end }}
{{- end }}

{{/* Not empty if the webhook sends requests, and so needs a token and a way to the API server. */}}
{{- define "tempo-admission.callsApiServer" -}}
{{- if or (include "tempo-admission.readsConfigMaps" .) (.Values.events).enabled }}true{{ end }}
{{- end }}
