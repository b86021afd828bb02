{{/* The values that change the preset, as JSON. */}}
{{- define "tempo-admission.policyChanges" -}}
{{- $changes := dict }}
{{- range $key, $value := omit .Values.policy "preset" "inline" "existingConfigMap" "valuesSecret" "refuseLosses" "ownersConfirm" | deepCopy }}
{{- if and (kindIs "bool" $value) (hasSuffix "mode" (lower $key)) }}{{/* Helm reads an unquoted off as false. */}}
{{- $_ := set $changes $key "off" }}
{{- else if or $value (kindIs "bool" $value) }}
{{- $_ := set $changes $key $value }}
{{- end }}
{{- end }}
{{- range concat ($changes.services | default list) ($changes.tenants | default list) ($changes.configs | default list) ($changes.retention | default list) ($changes.namespaceModes | default list) }}
{{- if kindIs "bool" .mode }}
{{- $_ := set . "mode" "off" }}
{{- end }}
{{- range .limits }}
{{- if kindIs "bool" .mode }}
{{- $_ := set . "mode" "off" }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $changes }}
{{- end }}

{{/*
A policy file as the program reads it, as JSON. Helm takes yes, no, on and off for booleans, and the program for words. So they get a
suffix while Helm parses them, which is harmless inside quotes, comments and longer words too.
*/}}
{{- define "tempo-admission.readPolicy" -}}
{{- $suffix := "StaysAWord" }}
{{- regexReplaceAll "(?i)\\b(y|yes|n|no|on|off)\\b" . (printf "${1}%s" $suffix) | fromYaml | toJson | replace $suffix "" }}
{{- end }}

{{/* The policy file that the chart writes; empty if it writes none. */}}
{{- define "tempo-admission.policyText" -}}
{{- $changes := include "tempo-admission.policyChanges" . | fromJson }}
{{- $text := .Values.policy.inline | default "" }}
{{- $file := include "tempo-admission.readPolicy" $text | fromJson }}
{{- with $file.Error }}
{{- fail (printf "policy.inline is not a valid policy: %s; it takes the text of a file, as --set-file gives it" .) }}
{{- end }}
{{- if not (or .Values.policy.preset $text .Values.policy.existingConfigMap) }}
{{- fail "policy.preset is empty: write the name of a preset, such as default, or remove the key" }}
{{- end }}
{{- range $key, $value := $changes }}
{{- if eq (toJson $value) (get $file $key | toJson) }}
{{- $_ := unset $changes $key }}
{{- else if or $.Values.policy.existingConfigMap (hasKey $file $key) }}
{{- /* Under --reuse-values, Helm fills an emptied mapping from the last release again. */}}
{{- $flag := ternary " and with --reset-then-reuse-values in place of --reuse-values" "" (kindIs "map" $value) }}
{{- $empty := get (dict "slice" "[]" "string" `""`) (kindOf $value) | default "null" }}
{{- fail (printf "policy.%s changes the preset, but your policy file decides that key: write it only in the file, and delete it from your values file; if you reuse values, remove it with --set-json 'policy.%s=%s'%s" $key $key $empty $flag) }}
{{- end }}
{{- end }}
{{- if .Values.policy.refuseLosses }}
{{- $policy := merge (deepCopy $changes) $file }}
{{- $severity := ternary $policy.severity dict (kindIs "map" $policy.severity) }}
{{- if .Values.policy.existingConfigMap }}
{{- fail "policy.refuseLosses cannot change policy.existingConfigMap: write `lossMode: enforce` in that file instead" }}
{{- else if or (ne (dig "lossMode" "enforce" $policy | toString) "enforce") (ne (dig "change/loses-traces" "error" $severity | toString) "error") }}
{{- fail "policy.refuseLosses contradicts the policy's lossMode or its severity of change/loses-traces: remove one of them" }}
{{- else if not (hasKey $file "lossMode") }}
{{- $_ := set $changes "lossMode" "enforce" }}
{{- end }}
{{- end }}
{{- if and .Values.policy.ownersConfirm (not .Values.policy.existingConfigMap) (not (hasKey $file "ownersConfirm")) }}
{{- $_ := set $changes "ownersConfirm" true }}
{{- end }}
{{- $head := printf "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: %s\n" .Values.policy.preset }}
{{- if $changes }}
{{- $text = printf "%s\n%s\n" ($text | default $head | trimSuffix "\n") (toYaml $changes) }}
{{- if not (hasKey (fromYaml $text) (keys $changes | first)) }}
{{- fail (printf "the chart cannot append policy.%s to policy.inline: write that file as one YAML document in block style" (keys $changes | sortAlpha | first)) }}
{{- end }}
{{- end }}
{{- $text }}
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
The policy as far as the chart needs it, as JSON: {extends, mode, recognize, exempt, exemptsUsers, rules, rollouts, namespaceModes,
refusesLosses, hasRuleForTemposFiles, releases}. `releases` is empty unless the policy checks Helm's releases.
The rules are merged as the program merges them, without those that are off, and have a `section` and a `mode`.
The presets differ only in annotations, so one file serves for all. The chart cannot read policy.existingConfigMap.
*/}}
{{- define "tempo-admission.policy" -}}
{{- $own := include "tempo-admission.policyText" . | default (printf "extends: %s" .Values.policy.preset) | include "tempo-admission.readPolicy" | fromJson }}
{{- $preset := ternary (.Files.Get "files/policy.yaml" | fromYaml) (dict "mode" "audit") (hasKey $own "extends") }}
{{- $mode := dig "mode" $preset.mode $own | toString }}
{{- $rules := list }}
{{- range $section := list "services" "tenants" "configs" }}
{{- $merged := dict }}
{{- range get $preset $section | default list }}
{{- $_ := set $merged .name (set . "mode" $mode) }}
{{- end }}
{{- range get $own $section | default list }}
{{- $name := toString .name }}
{{- if and $own.extends (not (hasKey $merged $name)) (not (hasKey . "selector")) (not (and .names (or .key (get . "keys")))) }}
{{- fail (printf "the new rule '%s' in %s needs a selector, such as selector: {matchLabels: {app.kubernetes.io/name: tempo}}; to change a built-in rule, name one of %s" $name $section (keys $merged | sortAlpha | join ", ")) }}
{{- end }}
{{- $inherited := get $merged $name | default dict }}
{{- if and (eq $name "http-port-metrics") (hasKey . "selector") }}{{/* Such a rule replaces the built-in one. */}}
{{- $inherited = dict }}
{{- else if or (hasKey . "key") (hasKey . "keys") }}{{/* They are two spellings of one setting. */}}
{{- $inherited = omit $inherited "key" "keys" }}
{{- end }}
{{- $_ := set $merged $name (mergeOverwrite $inherited .) }}
{{- $_ := set (get $merged $name) "mode" (dig "mode" (dig $name "mode" $mode $merged) . | toString) }}
{{- end }}
{{- range $merged }}
{{- if ne .mode "off" }}
{{- $rules = append $rules (set . "section" $section) }}
{{- end }}
{{- end }}
{{- end }}
{{- $exempt := ternary ($own.exempt).namespaces (list "kube-system") (kindIs "slice" ($own.exempt).namespaces) | concat (dig "exempt" "namespaces" list $preset) }}
{{- /* The program exempts this one under every policy. */}}
{{- $exempt = append $exempt "kube-node-lease" | uniq }}
{{- $recognize := $preset.recognize | default dict }}
{{- range $key, $value := ternary $own.recognize dict (kindIs "map" $own.recognize) }}
{{- $_ := set $recognize $key $value }}
{{- end }}
{{- /* The rule for workloads has the policy's mode if a rule judges tempo.yaml, and that for tempo-operator if one judges either file. */}}
{{- $inherited := "off" }}
{{- $hasRuleForTemposFiles := false }}
{{- range $rules }}
{{- if and (ne .section "services") (include "tempo-admission.requirementsOfRule" . | fromJson).nameLabel }}
{{- $hasRuleForTemposFiles = true }}
{{- $inherited = ternary $mode $inherited (eq .section "configs") }}
{{- end }}
{{- end }}
{{- $rollouts := dict "workloads" (dig "workloadMode" $inherited $own | toString)
      "operator" (dig "operatorMode" (ternary $mode "off" $hasRuleForTemposFiles) $own | toString) }}
{{- /* Only the rules for files find a loss, and by default the strictest of their modes and the policy's applies to it. */}}
{{- $modesOfFiles := list }}
{{- range $rules }}
{{- if ne .section "services" }}
{{- $modesOfFiles = append $modesOfFiles .mode }}
{{- end }}
{{- end }}
{{- $lossMode := dig "lossMode" (ternary "enforce" $mode (has "enforce" $modesOfFiles)) $own | toString }}
{{- $lossSeverity := ternary $own.severity dict (kindIs "map" $own.severity) | dig "change/loses-traces" "error" | toString }}
{{- $refusesLosses := and (not (empty $modesOfFiles)) (eq $lossMode "enforce") (eq $lossSeverity "error") }}
{{- $namespaceModes := ternary $own.namespaceModes list (kindIs "slice" $own.namespaceModes) }}
{{- $modesOfRefusals := concat $modesOfFiles (list $lossMode $rollouts.workloads) }}
{{- range ternary $own.retention list (kindIs "slice" $own.retention) }}
{{- $modesOfRefusals = append $modesOfRefusals (ternary . dict (kindIs "map" .) | dig "mode" $mode | toString) }}
{{- end }}
{{- $releases := list }}
{{- range $rules }}
{{- if and (eq (toString .secrets) "true") (has "enforce" $modesOfRefusals) (include "tempo-admission.enforcesSomewhere" $namespaceModes) }}
{{- $releases = ternary $own.tempo dict (kindIs "map" $own.tempo) | dig "releases" (list "tempo" "tempo-*" "*-tempo" "*-tempo-*") }}
{{- end }}
{{- end }}
{{- toJson (dict "mode" $mode "exemptsUsers" (not (empty ($own.exempt).users)) "refusesLosses" $refusesLosses
      "hasRuleForTemposFiles" $hasRuleForTemposFiles "extends" $own.extends "recognize" $recognize "exempt" $exempt "rules" $rules "rollouts" $rollouts
      "namespaceModes" $namespaceModes "releases" (ternary $releases list (kindIs "slice" $releases))) }}
{{- end }}

{{/* The lower of a list of two modes. */}}
{{- define "tempo-admission.lowerMode" -}}
{{- $rank := dict "off" 0 "audit" 1 "warn" 2 "enforce" 3 }}
{{- ternary (first .) (last .) (lt (get $rank (first .) | int) (get $rank (last .) | int)) }}
{{- end }}
