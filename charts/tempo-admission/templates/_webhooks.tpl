{{/* The webhooks that send what the policy judges: {mutating, validating}, as `policy webhooks --output helm` prints them. */}}
{{- define "tempo-admission.webhooks" -}}
{{- if not (or .Values.webhooks.mutating .Values.webhooks.validating) }}
{{- include "tempo-admission.webhooksOfPreset" . }}
{{- else if include "tempo-admission.ownPolicy" . }}
{{- include "tempo-admission.checkOwnWebhooks" . }}
{{- toYaml .Values.webhooks }}
{{- else }}
{{- fail "the value 'webhooks' needs a policy of your own: set policy.inline or policy.existingConfigMap too, or remove 'webhooks'" }}
{{- end }}
{{- end }}

{{/*
The presets' webhooks with the policy's charts and exempt namespaces, and without those that no rule needs. `make docs` printed
them into files/webhooks.yaml, with stand-ins for the Service's name and namespace. Fails if the policy needs more.
*/}}
{{- define "tempo-admission.webhooksOfPreset" -}}
{{- $policy := include "tempo-admission.policy" . | fromJson }}
{{- if or .Values.policy.existingConfigMap (not $policy.extends) }}
{{- fail (printf "a policy of your own needs the value 'webhooks', which tells the API server what to send: %s" (include "tempo-admission.printWebhooks" .)) }}
{{- end }}
{{- $ofPreset := (.Files.Get "files/policy.yaml" | fromYaml).recognize.charts }}
{{- $charts := $policy.recognize.charts }}
{{- $printed := (.Files.Get "files/webhooks.yaml"
      | replace (sortAlpha $ofPreset | join "|") (uniq $charts | sortAlpha | join "|")
      | replace "service-of-the-release" (include "tempo-admission.fullname" . | quote)
      | replace "namespace-of-the-release" (include "tempo-admission.namespace" . | quote) | fromYaml).webhooks }}
{{- $needed := list }}
{{- range $policy.rules }}
{{- $name := get (dict "services" "services" "tenants" .format "configs" "config") .section }}
{{- with include "tempo-admission.notSent" (dict "rule" . "name" $name "webhooks" $printed.validating) }}
{{- fail (printf "%s, which the preset's webhooks do not send: %s" . (include "tempo-admission.printWebhooks" $)) }}
{{- end }}
{{- if not (hasKey . "selector") }}
{{- $rule := . }}
{{- range $phase, $webhooks := $printed }}
{{- $own := include "tempo-admission.webhookByName" (dict "rule" $rule "like" $name "webhooks" $webhooks) | fromYaml }}
{{- $_ := set $printed $phase (append $webhooks $own) }}
{{- $needed = append $needed (trimSuffix ".tempo-admission.io" $own.name) }}
{{- end }}
{{- else }}
{{- $needed = append $needed $name }}
{{- if $charts }}
{{- $needed = append $needed (printf "%s-by-chart" $name) }}
{{- end }}
{{- if and (has $name (list "overrides" "config")) (dig "unlabelled" true $policy.recognize) }}
{{- $needed = append $needed "unlabelled" }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $mode := $policy.rollouts }}
{{- if ne $mode "off" }}
{{- $needed = concat $needed (list $name) (ternary list (list (printf "%s-by-chart" $name)) (empty $charts)) }}
{{- end }}
{{- end }}
{{- range $phase, $webhooks := $printed }}
{{- $kept := list }}
{{- range $webhooks }}
{{- $leftOut := first .namespaceSelector.matchExpressions }}
{{- range $policy.exempt }}
{{- if and (eq $leftOut.operator "NotIn") (regexMatch "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$" .) }}
{{- $_ := set $leftOut "values" (append $leftOut.values . | uniq) }}
{{- end }}
{{- end }}
{{- if and (eq .name "unlabelled.tempo-admission.io") (not $charts) }}
{{- $_ := set . "matchConditions" (list (first .matchConditions) (last .matchConditions)) }}{{/* The middle one excludes the charts. */}}
{{- end }}
{{- if and $policy.strictUpdates (eq $phase "validating") (eq (get (last (.matchConditions | default (list dict))) "name") "has-config") }}
{{- $_ := set . "failurePolicy" "Fail" }}
{{- end }}
{{- if and $policy.strictUpdates (hasPrefix "workloads" .name) }}
{{- $changesPods := last .matchConditions }}
{{- $_ := set $changesPods "expression" (include "tempo-admission.startsPods" $) }}
{{- end }}
{{- if has (trimSuffix ".tempo-admission.io" .name) $needed }}
{{- $kept = append $kept . }}
{{- end }}
{{- end }}
{{- $_ := set $printed $phase $kept }}
{{- end }}
{{- toYaml $printed }}
{{- end }}

{{/* The condition `changes-pods`, as the program prints it for strictUpdates. */}}
{{- define "tempo-admission.startsPods" -}}
oldObject == null || object.spec.template != oldObject.spec.template ||
(oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
(object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
  object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')
{{- end }}

{{/* The webhook that the program prints for a rule without a selector. Takes {rule, webhooks, like: the name of one of them}. */}}
{{- define "tempo-admission.webhookByName" -}}
{{- $webhook := dict }}
{{- range .webhooks }}
{{- if eq .name (printf "%s.tempo-admission.io" $.like) }}
{{- $webhook = deepCopy . }}
{{- end }}
{{- end }}
{{- $patterns := list }}
{{- range .rule.names }}
{{- $patterns = append $patterns (regexReplaceAll "[^-A-Za-z0-9*]" . "." | replace "*" ".*") }}
{{- end }}
{{- $keys := list }}
{{- range get .rule "keys" | default (list .rule.key) }}
{{- $keys = concat $keys (list (trimSuffix ".gz" .) (trimSuffix ".gz" . | printf "%s.gz")) }}
{{- end }}
{{- $tests := list }}
{{- range $map := list "data" "binaryData" }}
{{- range uniq $keys | sortAlpha }}
{{- $tests = append $tests (printf "'%s' in @.?%s.orValue({})" . $map) }}
{{- end }}
{{- end }}
{{- $hasKey := join " ||\n  " $tests | printf "(@ != null && (\n  %s))" }}
{{- $hasName := join "|" $patterns | printf "(object != null ? object : oldObject).metadata.?name.orValue('').matches('^(%s)$')" }}
{{- $_ := set $webhook "matchConditions" (list (dict "name" "has-the-name" "expression" $hasName)
      (set (first $webhook.matchConditions) "expression" (printf "%s ||\n%s" (replace "@" "object" $hasKey) (replace "@" "oldObject" $hasKey)))) }}
{{- $namespaces := first $webhook.namespaceSelector.matchExpressions }}
{{- $listed := list }}
{{- range .rule.namespaces }}
{{- $listed = ternary $listed (append $listed .) (has . $namespaces.values) }}
{{- end }}
{{- if and $listed (not (regexMatch "[*?]" (join "" $listed))) }}
{{- $_ := set (set $namespaces "operator" "In") "values" (uniq $listed | sortAlpha) }}
{{- end }}
{{- $_ := set $webhook "name" (printf "%s.by-name.tempo-admission.io" .rule.name) }}
{{- set $webhook "objectSelector" dict | toYaml }}
{{- end }}

{{/* What a rule needs beyond the webhook of that name; empty if nothing. Takes {rule, name, webhooks}. */}}
{{- define "tempo-admission.notSent" -}}
{{- $rule := .rule }}
{{- $more := "" }}
{{- if not .name }}
{{- fail (printf "the rule '%s' needs a format: overrides or tenants" $rule.name) }}
{{- end }}
{{- range $webhook := .webhooks }}
{{- if and (hasKey $rule "selector") (eq .name (printf "%s.tempo-admission.io" $.name)) }}
{{- range $label, $value := .objectSelector.matchLabels }}
{{- if ne (dig "selector" "matchLabels" $label "" $rule) $value }}
{{- $more = printf "objects without the label %s=%s" $label $value }}
{{- end }}
{{- end }}
{{- range $key := get $rule "keys" | default (list $rule.key) | compact }}
{{- if not (contains (squote $key) (first $webhook.matchConditions).expression) }}
{{- $more = printf "the key %s" $key }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $protects := or $rule.deleteProtection $rule.allowedChangers (dig "changes" "removalAnnotation" "" $rule) }}
{{- if and $protects (has "DELETE" ($rule.operations | default (list "DELETE"))) }}
{{- $more = "deletions" }}
{{- else if $rule.secrets }}
{{- $more = "Secrets" }}
{{- end }}
{{- with $more }}
{{- printf "the rule '%s' judges %s" $rule.name . }}
{{- end }}
{{- end }}

{{/* The advice for a policy that needs webhooks of its own: only the program can derive them. */}}
{{- define "tempo-admission.printWebhooks" -}}
run `tempo-admission policy webhooks --policy policy.yaml --namespace {{ include "tempo-admission.namespace" . }} --service {{ include "tempo-admission.fullname" . }} --fail-closed --output helm > webhooks.yaml` and add `--values webhooks.yaml`
{{- if include "tempo-admission.policyChanges" . | fromJson }}; your values make this policy.yaml:

{{ include "tempo-admission.policyText" . }}
{{- end }}
{{- end }}

{{- define "tempo-admission.checkOwnWebhooks" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $advice := include "tempo-admission.printWebhooks" . }}
{{- $webhooks := concat .Values.webhooks.mutating .Values.webhooks.validating }}
{{- $closes := false }}
{{- range $webhooks }}
{{- $closes = or $closes (eq .failurePolicy "Fail") }}
{{- $service := .clientConfig.service }}
{{- if or (ne $service.name $name) (ne $service.namespace $namespace) }}
{{- fail (printf "the value 'webhooks' was made for the Service %s/%s, not for %s/%s: %s" $service.namespace $service.name $namespace $name $advice) }}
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
{{- if ($values.events).enabled }}
{{- $_ := set $webhook "sideEffects" "NoneOnDryRun" }}
{{- end }}
{{- $_ := set $webhook "timeoutSeconds" $values.timeoutSeconds }}
{{- range $field := list "namespaceSelector" "objectSelector" }}
{{- $_ := set $webhook $field (include "tempo-admission.narrowed" (dict "selector" (get $webhook $field) "by" (get $values $field)) | fromYaml) }}
{{- end }}
{{- if and $values.rolloutsFailClosed (eq $values.failurePolicy "Fail") (hasPrefix "workloads" .name) }}
{{- $list = concat $list (include "tempo-admission.splitByNewConfig" $webhook | fromYamlArray) }}
{{- else }}
{{- $list = append $list $webhook }}
{{- end }}
{{- end }}
{{- toYaml $list }}
{{- end }}

{{/*
Makes two webhooks of one for workloads, and each write goes to one of them. The second fails closed, and gets the writes that come
with a tempo.yaml: a creation, or a new checksum.
*/}}
{{- define "tempo-admission.splitByNewConfig" -}}
{{- $newConfig := `oldObject == null || ['checksum/config', 'tempo.grafana.com/config.hash'].exists(k,
  object.spec.template.?metadata.?annotations[?k].orValue('') != oldObject.spec.template.?metadata.?annotations[?k].orValue(''))` }}
{{- $open := deepCopy . }}
{{- $_ := set $open "matchConditions" (append .matchConditions (dict "name" "same-config" "expression" (printf "!(%s)" $newConfig))) }}
{{- $closed := merge (dict "name" (replace "workloads" "rollouts" .name) "failurePolicy" "Fail") . }}
{{- $_ = set $closed "matchConditions" (append (initial .matchConditions) (dict "name" "new-config" "expression" $newConfig)) }}
{{- list $open $closed | toYaml }}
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
