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
{{- fail "policy.preset is empty: write the name of a preset, such as recommended, or remove the key" }}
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
{{- if and (eq .Values.policy.preset "recommended") (or $text .Values.policy.existingConfigMap) (ne (toString $file.extends) "recommended") }}
{{- fail "your policy file would replace the preset recommended: write `extends: recommended` in policy.inline, or set policy.preset=default to let the file alone decide" }}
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
{{- if not .Values.policy.refuseLosses }}
{{- $text }}
{{- else if .Values.policy.existingConfigMap }}
{{- fail (printf "policy.refuseLosses cannot change policy.existingConfigMap: %s" (include "tempo-admission.refuseLossesByHand" .)) }}
{{- else }}
{{- include "tempo-admission.refusingLosses" ($text | default $head) }}
{{- end }}
{{- end }}

{{/*
The text of a policy with what refuses losses. It adds lines, because Helm would write the rest anew without its comments, and
with off as false. Fails if the policy says otherwise, or if the result is not the policy with these two settings.
*/}}
{{- define "tempo-admission.refusingLosses" -}}
{{- $code := "change/loses-traces" }}
{{- $own := fromYaml . }}
{{- $severity := ternary $own.severity dict (kindIs "map" $own.severity) }}
{{- if or (ne (dig "lossMode" "enforce" $own | toString) "enforce") (ne (dig $code "error" $severity | toString) "error") }}
{{- fail (printf "policy.refuseLosses contradicts the policy's lossMode or its severity of %s: remove one of them" $code) }}
{{- end }}
{{- $text := printf "%s\n" (trimSuffix "\n" .) }}
{{- if not (hasKey $own "severity") }}
{{- $text = printf "%sseverity: {%s: error}\n" $text $code }}
{{- else if not (hasKey $severity $code) }}
{{- $text = regexReplaceAll "(?m)^severity: *\\{" $text (printf "${0}%s: error, " $code) }}
{{- $text = regexReplaceAll "(?m)^severity:(?:\\s*#.*)*\\s*\\n( +)" $text (printf "${0}%s: error\n${1}" $code) }}
{{- end }}
{{- if not (hasKey $own "lossMode") }}
{{- $text = printf "%slossMode: enforce\n" $text }}
{{- end }}
{{- $_ := set (set $own "lossMode" "enforce") "severity" (set $severity $code "error") }}
{{- if not (deepEqual (fromYaml $text) $own) }}
{{- fail (printf "policy.refuseLosses cannot add to policy.inline as it is written: %s" (include "tempo-admission.refuseLossesByHand" .)) }}
{{- end }}
{{- $text }}
{{- end }}

{{- define "tempo-admission.refuseLossesByHand" -}}
write `severity: {change/loses-traces: error}` and `lossMode: enforce` in that file instead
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

{{/* A preset as YAML; takes {root, name}. scrape-gossip-ring differs from the default only in annotations. */}}
{{- define "tempo-admission.preset" -}}
{{- $preset := .root.Files.Get "files/policy.yaml" | fromYaml }}
{{- if eq (toString .name) "recommended" }}
{{- $more := .root.Files.Get "files/recommended.yaml" | fromYaml }}
{{- $_ := mergeOverwrite (first $preset.configs) (first $more.configs) }}
{{- $_ := mergeOverwrite $preset (omit $more "configs") }}
{{- end }}
{{- toYaml $preset }}
{{- end }}

{{/*
The policy as far as the chart needs it, as JSON: {extends, recognize, exempt, rules, rollouts, namespaceModes, strictUpdates, refusesLosses,
hasRuleForTemposFiles}.
The rules are merged as the program merges them, without those that are off, and have a `section` and a `mode`.
The chart cannot read policy.existingConfigMap.
*/}}
{{- define "tempo-admission.policy" -}}
{{- $own := include "tempo-admission.policyText" . | default (printf "extends: %s" .Values.policy.preset) | include "tempo-admission.readPolicy" | fromJson }}
{{- $preset := ternary (include "tempo-admission.preset" (dict "root" . "name" $own.extends) | fromYaml) (dict "mode" "audit") (hasKey $own "extends") }}
{{- $mode := dig "mode" $preset.mode $own | toString }}
{{- $rules := list }}
{{- range $section := list "services" "tenants" "configs" }}
{{- $merged := dict }}
{{- $named := dict }}
{{- range get $own $section | default list }}
{{- $_ := set $named (toString .name) (not (hasKey . "selector")) }}
{{- end }}
{{- range get $preset $section | default list }}
{{- if ne (toString .mode) "off" }}
{{- $_ := set $merged .name (set . "mode" (include "tempo-admission.lowerMode" (list (.mode | default $mode) $mode))) }}
{{- else if get $named .name }}{{/* An optional rule is on if the policy names it without a selector. */}}
{{- $_ := set $merged .name (set . "mode" $mode) }}
{{- end }}
{{- end }}
{{- range get $own $section | default list }}
{{- $name := toString .name }}
{{- if and $own.extends (not (hasKey $merged $name)) (not (hasKey . "selector")) (not (and .names (or .key (get . "keys")))) }}
{{- fail (printf "the new rule '%s' in %s needs a selector, such as selector: {matchLabels: {app.kubernetes.io/name: tempo}}; to change a built-in rule, name one of %s" $name $section (keys $merged | sortAlpha | join ", ")) }}
{{- end }}
{{- $inherited := get $merged $name | default dict }}
{{- if or (hasKey . "key") (hasKey . "keys") }}{{/* They are two spellings of one setting. */}}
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
{{- /* The modes of the rules for workloads and for tempo-operator follow the policy's if it judges tempo.yaml. */}}
{{- $inherited := "off" }}
{{- $hasRuleForTemposFiles := false }}
{{- range $rules }}
{{- if and (ne .section "services") (include "tempo-admission.requirementsOfRule" . | fromJson).nameLabel }}
{{- $hasRuleForTemposFiles = true }}
{{- $inherited = ternary $mode $inherited (eq .section "configs") }}
{{- end }}
{{- end }}
{{- $operator := ternary (list $mode $preset.operatorMode) (list $inherited "warn") (hasKey $preset "operatorMode") }}
{{- $rollouts := dict "workloads" (dig "workloadMode" $inherited $own | toString)
      "operator" (dig "operatorMode" (include "tempo-admission.lowerMode" $operator) $own | toString) }}
{{- $severity := merge (ternary $own.severity dict (kindIs "map" $own.severity)) ($preset.severity | default dict) }}
{{- $refusesLosses := and (eq (get $severity "change/loses-traces" | toString) "error") (eq (dig "lossMode" $mode $own | toString) "enforce") }}
{{- toJson (dict "strictUpdates" (dig "strictUpdates" $preset.strictUpdates $own) "refusesLosses" $refusesLosses
      "hasRuleForTemposFiles" $hasRuleForTemposFiles "extends" $own.extends "recognize" $recognize "exempt" $exempt "rules" $rules "rollouts" $rollouts
      "namespaceModes" (ternary $own.namespaceModes list (kindIs "slice" $own.namespaceModes))) }}
{{- end }}

{{/* The lower of a list of two modes. */}}
{{- define "tempo-admission.lowerMode" -}}
{{- $rank := dict "off" 0 "audit" 1 "warn" 2 "enforce" 3 }}
{{- ternary (first .) (last .) (lt (get $rank (first .) | int) (get $rank (last .) | int)) }}
{{- end }}
