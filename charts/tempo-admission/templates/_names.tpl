{{/*
Names and labels. All that must agree on where the API server calls (Service, certificate, webhook configurations) takes
the name and namespace from here.
*/}}

{{- define "tempo-admission.name" -}}
{{- .Values.nameOverride | default .Chart.Name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* Every object has this name, so it must be one that a Service can have. */}}
{{- define "tempo-admission.fullname" -}}
{{- $name := .Values.nameOverride | default .Chart.Name }}
{{- $derived := ternary .Release.Name (printf "%s-%s" .Release.Name $name) (contains $name .Release.Name) }}
{{- $full := .Values.fullnameOverride | default ($derived | trunc 63 | trimSuffix "-") }}
{{- if gt (len $full) 63 }}
{{- fail (printf "fullnameOverride has %d characters; a Service name can have 63 at most" (len $full)) }}
{{- end }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $full) }}
{{- fail (printf "'%s' is not a valid Service name; set fullnameOverride to a name that starts with a letter and contains only a-z, 0-9 and '-'" $full) }}
{{- end }}
{{- $full }}
{{- end }}

{{- define "tempo-admission.namespace" -}}
{{- .Values.namespaceOverride | default .Release.Namespace }}
{{- end }}

{{/* The name by which the API server calls, and which the certificate must be for. */}}
{{- define "tempo-admission.host" -}}
{{- include "tempo-admission.fullname" . }}.{{ include "tempo-admission.namespace" . }}.svc
{{- end }}

{{- define "tempo-admission.selectorLabels" -}}
app.kubernetes.io/name: {{ include "tempo-admission.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/component: webhook
{{- end }}

{{- define "tempo-admission.labels" -}}
{{- $labels := include "tempo-admission.selectorLabels" . | fromYaml }}
{{- $_ := set $labels "app.kubernetes.io/part-of" "tempo-admission" }}
{{- $_ := set $labels "app.kubernetes.io/version" .Chart.AppVersion }}
{{- $_ := set $labels "app.kubernetes.io/managed-by" .Release.Service }}
{{- $_ := set $labels "helm.sh/chart" (printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | trunc 63) }}
{{- merge $labels .Values.commonLabels | toYaml }}
{{- end }}

{{- define "tempo-admission.serviceAccount" -}}
{{- $created := ternary (include "tempo-admission.fullname" .) "default" .Values.serviceAccount.create }}
{{- .Values.serviceAccount.name | default $created }}
{{- end }}

{{- define "tempo-admission.image" -}}
{{- $image := list .Values.image.registry .Values.image.repository | compact | join "/" }}
{{- if .Values.image.digest }}
{{- printf "%s@%s" $image .Values.image.digest }}
{{- else }}
{{- printf "%s:%s" $image (.Values.image.tag | default .Chart.AppVersion) }}
{{- end }}
{{- end }}

{{/* Of the scanner's objects and of its account. */}}
{{- define "tempo-admission.scanName" -}}
{{- include "tempo-admission.fullname" . | trunc 58 | trimSuffix "-" }}-scan
{{- end }}
