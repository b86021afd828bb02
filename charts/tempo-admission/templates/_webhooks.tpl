{{/*
The webhooks that send what the policy judges: {mutating, validating}, as `policy webhooks --output helm` prints them. Those
of the presets were printed into files/webhooks (`make docs`), with stand-ins for the Service's name and namespace.
*/}}
{{- define "tempo-admission.webhooks" -}}
{{- if include "tempo-admission.ownPolicy" . }}
{{- include "tempo-admission.checkOwnWebhooks" . }}
{{- toYaml .Values.webhooks }}
{{- else }}
{{- if or .Values.webhooks.mutating .Values.webhooks.validating }}
{{- fail "webhooks is for a policy of your own: set policy.inline or policy.existingConfigMap too, or leave it out" }}
{{- end }}
{{- $printed := .Files.Get (printf "files/webhooks/%s.yaml" .Values.policy.preset)
      | replace "service-of-the-release" (include "tempo-admission.fullname" . | quote)
      | replace "namespace-of-the-release" (include "tempo-admission.namespace" . | quote) }}
{{- toYaml (fromYaml $printed).webhooks }}
{{- end }}
{{- end }}

{{/* Where the policy file is; empty: the policy is built in. */}}
{{- define "tempo-admission.ownPolicy" -}}
{{- if and .Values.policy.inline .Values.policy.existingConfigMap }}
{{- fail "set policy.inline or policy.existingConfigMap, not both" }}
{{- end }}
{{- if .Values.policy.inline -}}
/etc/tempo-admission/config/policy.yaml
{{- else if .Values.policy.existingConfigMap -}}
/etc/tempo-admission/policy/policy.yaml
{{- end }}
{{- end }}

{{/* Only the program knows what a policy of one's own needs to be sent. */}}
{{- define "tempo-admission.checkOwnWebhooks" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $advice := printf "run `tempo-admission policy webhooks --policy policy.yaml --namespace %s --service %s --fail-closed --output helm > webhooks.yaml` and add `--values webhooks.yaml`" $namespace $name }}
{{- $webhooks := concat .Values.webhooks.mutating .Values.webhooks.validating }}
{{- if not $webhooks }}
{{- fail (printf "a policy of your own needs the webhooks that send what it judges: %s" $advice) }}
{{- end }}
{{- $closes := false }}
{{- range $webhooks }}
{{- $closes = or $closes (eq .failurePolicy "Fail") }}
{{- $service := .clientConfig.service }}
{{- if or (ne $service.name $name) (ne $service.namespace $namespace) }}
{{- fail (printf "webhooks are those of the Service %s/%s, not of %s/%s: %s" $service.namespace $service.name $namespace $name $advice) }}
{{- end }}
{{- end }}
{{- if and (eq .Values.failurePolicy "Fail") (not $closes) }}
{{- fail (printf "failurePolicy=Fail, and none of these webhooks can fail closed: %s, or set failurePolicy=Ignore" $advice) }}
{{- end }}
{{- end }}

{{/*
The list `webhooks` of a configuration. Takes {root, webhooks, caBundle}. Which of them may fail closed is what the program
printed.
*/}}
{{- define "tempo-admission.webhookList" -}}
{{- $values := .root.Values }}
{{- $list := list }}
{{- range .webhooks }}
{{- $webhook := deepCopy . }}
{{- $_ := set $webhook.clientConfig.service "port" $values.service.port }}
{{- with $.caBundle }}
{{- $_ := set $webhook.clientConfig "caBundle" . }}
{{- end }}
{{- if eq $values.failurePolicy "Ignore" }}
{{- $_ := set $webhook "failurePolicy" "Ignore" }}
{{- end }}
{{- $_ := set $webhook "timeoutSeconds" $values.timeoutSeconds }}
{{- range $field := list "namespaceSelector" "objectSelector" }}
{{- $_ := set $webhook $field (include "tempo-admission.narrowed" (dict "selector" (get $webhook $field) "by" (get $values $field)) | fromYaml) }}
{{- end }}
{{- $list = append $list $webhook }}
{{- end }}
{{- toYaml $list }}
{{- end }}

{{/*
Annotations of both configurations. AKS rewrites every namespaceSelector unless it is told not to, and Helm 4 then
refuses each upgrade as a conflict. That default is here, not in values.yaml, which an upgrade with --reuse-values does not read.
*/}}
{{- define "tempo-admission.webhookAnnotations" -}}
{{- $annotations := include "tempo-admission.injectionAnnotations" . | fromYaml }}
{{- $_ := set $annotations "admissions.enforcer/disabled" "true" }}
{{- range $key, $value := .Values.webhookAnnotations }}
{{- $annotations = ternary (omit $annotations $key) (set $annotations $key $value) (empty $value) }}
{{- end }}
{{- with $annotations }}
{{- toYaml . }}
{{- end }}
{{- end }}

{{/* A selector for what both `selector` and `by` select. Labels become expressions, because one key may have two values. */}}
{{- define "tempo-admission.narrowed" -}}
{{- $expressions := concat (.selector.matchExpressions | default list) (.by.matchExpressions | default list) }}
{{- range $label, $value := .by.matchLabels }}
{{- $expressions = append $expressions (dict "key" $label "operator" "In" "values" (list $value)) }}
{{- end }}
{{- $narrowed := omit .selector "matchExpressions" }}
{{- if $expressions }}
{{- $_ := set $narrowed "matchExpressions" $expressions }}
{{- end }}
{{- toYaml $narrowed }}
{{- end }}

{{/*
Configurations with the webhooks as they were printed, for `serve --webhooks`: it reports a policy that needs more. What
namespaceSelector and objectSelector leave out on purpose is not in it.
*/}}
{{- define "tempo-admission.registered" -}}
{{- $webhooks := include "tempo-admission.webhooks" . | fromYaml }}
{{- range $phase, $kind := dict "mutating" "MutatingWebhookConfiguration" "validating" "ValidatingWebhookConfiguration" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}
metadata: {name: {{ include "tempo-admission.fullname" $ | quote }}}
webhooks:
  {{- get $webhooks $phase | toYaml | nindent 2 }}
{{- end }}
{{- end }}
