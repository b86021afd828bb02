{{/* The values that change the preset, as JSON. */}}
{{- define "tempo-admission.policyChanges" -}}
{{- $changes := dict }}
{{- range $key, $value := omit .Values.policy "preset" "inline" "existingConfigMap" "valuesSecret" | deepCopy }}
{{- if $value }}
{{- $_ := set $changes $key $value }}
{{- end }}
{{- end }}
{{- range concat ($changes.services | default list) ($changes.tenants | default list) ($changes.configs | default list) }}
{{- if kindIs "bool" .mode }}{{/* Helm reads an unquoted off as false. */}}
{{- $_ := set . "mode" "off" }}
{{- end }}
{{- end }}
{{- toJson $changes }}
{{- end }}

{{/* The policy file that the chart writes; empty if it writes none. */}}
{{- define "tempo-admission.policyText" -}}
{{- $changes := include "tempo-admission.policyChanges" . | fromJson }}
{{- if and $changes (or .Values.policy.inline .Values.policy.existingConfigMap) }}
{{- fail (printf "policy.%s changes the preset, which policy.inline and policy.existingConfigMap replace: write it in that file" (keys $changes | sortAlpha | first)) }}
{{- else if $changes -}}
apiVersion: tempo-admission.io/v1alpha1
kind: Policy
extends: {{ .Values.policy.preset }}
{{ toYaml $changes }}
{{ else }}
{{- .Values.policy.inline }}
{{- end }}
{{- end }}

{{/* Where the policy file is; empty: the policy is built in. */}}
{{- define "tempo-admission.ownPolicy" -}}
{{- if and .Values.policy.inline .Values.policy.existingConfigMap }}
{{- fail "set policy.inline or policy.existingConfigMap, not both" }}
{{- end }}
{{- if include "tempo-admission.policyText" . -}}
/etc/tempo-admission/config/policy.yaml
{{- else if .Values.policy.existingConfigMap -}}
/etc/tempo-admission/policy/policy.yaml
{{- end }}
{{- end }}

{{/*
The policy as far as the chart needs it, as JSON: {extends, recognize, exempt, rules, error}. The rules are merged as the program
merges them, without those that are off, and have a `section` and a `mode`. The presets differ only in annotations, so
files/policy.yaml stands for all. The chart cannot read policy.existingConfigMap.
*/}}
{{- define "tempo-admission.policy" -}}
{{- $own := include "tempo-admission.policyText" . | default (printf "extends: %s" .Values.policy.preset) | fromYaml }}
{{- $preset := ternary (.Files.Get "files/policy.yaml" | fromYaml) (dict "mode" "audit") (hasKey $own "extends") }}
{{- $mode := dig "mode" $preset.mode $own | toString | replace "false" "off" }}
{{- $rules := list }}
{{- range $section := list "services" "tenants" "configs" }}
{{- $merged := dict }}
{{- range get $preset $section | default list }}
{{- $_ := set $merged .name (set . "mode" (include "tempo-admission.lowerMode" (list (.mode | default $mode) $mode))) }}
{{- end }}
{{- range get $own $section | default list }}
{{- $name := toString .name }}
{{- if and $own.extends (not (hasKey $merged $name)) (not (hasKey . "selector")) }}
{{- fail (printf "the policy inherits no rule '%s' in %s: write one of %s, or give a new rule a selector" $name $section (keys $merged | sortAlpha | join ", ")) }}
{{- end }}
{{- $_ := set $merged $name (mergeOverwrite (get $merged $name | default dict) .) }}
{{- $_ := set (get $merged $name) "mode" (dig "mode" (dig $name "mode" $mode $merged) . | toString | replace "false" "off") }}
{{- end }}
{{- range $merged }}
{{- if ne .mode "off" }}
{{- $rules = append $rules (set . "section" $section) }}
{{- end }}
{{- end }}
{{- end }}
{{- $exempt := dig "exempt" "namespaces" (list "kube-system") $own | concat (dig "exempt" "namespaces" list $preset) | uniq }}
{{- $recognize := $preset.recognize | default dict }}
{{- range $key, $value := ternary $own.recognize dict (kindIs "map" $own.recognize) }}
{{- $_ := set $recognize $key $value }}
{{- end }}
{{- toJson (dict "extends" $own.extends "recognize" $recognize "exempt" $exempt "rules" $rules "error" $own.Error) }}
{{- end }}

{{/* The lower of a list of two modes. */}}
{{- define "tempo-admission.lowerMode" -}}
{{- $rank := dict "off" 0 "audit" 1 "warn" 2 "enforce" 3 }}
{{- ternary (first .) (last .) (lt (get $rank (first .) | int) (get $rank (last .) | int)) }}
{{- end }}
