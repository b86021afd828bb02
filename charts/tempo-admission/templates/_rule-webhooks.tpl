{{/*
Derives the webhooks from the policy's rules. src/policy/webhooks is the model, and tests/e2e/test_derived_webhooks.py holds the two
equal.

Here a webhook is {name, resource, operations, labels, namespaces, conditions, closed}. A requirement of its `labels` is the string
"KEY OPERATOR VALUE,VALUE", which Helm can sort and compare. Empty `namespaces` stands for all that are not exempt.
*/}}

{{/* What the presets' webhooks select, by name. */}}
{{- define "tempo-admission.forms" -}}
services: {resource: services, label: app.kubernetes.io/name In tempo, files: []}
overrides: {resource: configmaps, label: app.kubernetes.io/name In tempo, files: [overrides.yaml], condition: has-overrides, closes: true}
tenants: {resource: configmaps, label: tempo-admission.io/tenants In true, files: [tenants.yaml], condition: has-tenants, closes: true}
config: {resource: configmaps, label: app.kubernetes.io/name In tempo, files: [tempo.yaml], condition: has-config}
config-secrets: {resource: secrets, label: app.kubernetes.io/name In tempo, files: [tempo.yaml], condition: has-config}
{{- end }}

{{/* Takes the policy, and returns {name: webhook} as JSON for its rules about Services, ConfigMaps and Secrets. */}}
{{- define "tempo-admission.webhooksOfRules" -}}
{{- $policy := . }}
{{- $forms := include "tempo-admission.forms" . | fromYaml }}
{{- $charts := $policy.recognize.charts | default list }}
{{- $writes := list "CREATE" "UPDATE" }}
{{- $needs := list }}
{{- $closedForms := dict }}
{{- range $rule := $policy.rules }}
{{- $name := get (dict "services" "services" "tenants" .format "configs" "config") .section }}
{{- if not (has $name (list "services" "overrides" "tenants" "config")) }}
{{- fail (printf "the rule '%s' needs a format: overrides or tenants" (toString .name)) }}
{{- end }}
{{- range ternary (list $name "config-secrets") (list $name) (and (eq $name "config") (eq (toString $rule.secrets) "true")) }}
{{- $need := include "tempo-admission.needOfRule" (dict "rule" $rule "form" (get $forms .) "policy" $policy) | fromJson }}
{{- if $need.exact.operations }}
{{- $needs = append $needs (set $need "form" .) }}
{{- if and $need.exact.closed $need.selectsAllOfPreset }}
{{- $_ := set $closedForms . true }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- $all := dict }}
{{- $unlabelledFiles := list }}
{{- range $needs }}
{{- $form := get $forms .form }}
{{- $webhook := .exact }}
{{- $nameLabel := .nameLabel }}
{{- if and .isWithinPreset (or (hasKey $closedForms .form) (not .exact.closed)) }}
{{- $webhook = dict "name" .form "resource" $form.resource "operations" $writes "labels" (list $form.label) "namespaces" list
      "conditions" (include "tempo-admission.keyConditions" (list $form.condition $form.files) | fromJsonArray) "closed" (hasKey $closedForms .form) }}
{{- $nameLabel = ternary "" $form.label (eq .form "tenants") }}
{{- end }}
{{- $_ := set $all $webhook.name $webhook }}
{{- if and $nameLabel $charts }}
{{- $_ := set $all (printf "%s-by-chart" $webhook.name) (include "tempo-admission.byChart" (list $webhook $nameLabel $charts) | fromJson) }}
{{- end }}
{{- if and $policy.recognize.unlabelled .nameLabel (has .form (list "overrides" "config")) (without .exact.operations "DELETE") }}
{{- $unlabelledFiles = concat $unlabelledFiles .files }}
{{- end }}
{{- end }}

{{- with $unlabelledFiles }}
{{- $conditions := list (dict "name" "may-be-tempos" "expression" (printf "(object != null && object.metadata.?name.orValue('').contains('tempo')) ||\n%s"
      (include "tempo-admission.hasFile" (list "tempo.yaml") | replace "@" "object"))) }}
{{- with $charts }}
{{- $conditions = append $conditions (dict "name" "is-of-no-tempo-chart" "expression" (include "tempo-admission.isOfCharts" . | replace "@" "object" | printf "!%s")) }}
{{- end }}
{{- $_ := set $all "unlabelled" (dict "name" "unlabelled" "resource" "configmaps" "operations" $writes "labels" (list "app.kubernetes.io/name NotIn tempo")
      "namespaces" list "conditions" (concat $conditions (include "tempo-admission.keyConditions" (list "has-files" .) | fromJsonArray))) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/*
Takes {rule, form, policy}, and returns as JSON:
  exact               the webhook that sends what the rule selects; it has no operations if that is nothing
  files               the rule's keys
  nameLabel           the requirement that the rule has for Tempo's name label, or ""
  isWithinPreset      the presets' webhook sends all that the rule selects
  selectsAllOfPreset  and nothing else
*/}}
{{- define "tempo-admission.needOfRule" -}}
{{- $rule := .rule }}
{{- $form := .form }}
{{- $isForServices := eq $form.resource "services" }}
{{- $files := ternary list (get $rule "keys" | default (list $rule.key) | toStrings) $isForServices }}
{{- $selector := include "tempo-admission.requirementsOfRule" $rule | fromJson }}
{{- $operations := include "tempo-admission.operationsOfRule" $rule | fromJsonArray }}

{{- $conditions := list }}
{{- $names := ternary list $rule.names (or (empty $rule.names) (has "*" $rule.names)) }}
{{- with $names }}
{{- $conditions = append $conditions (dict "name" "has-the-name" "expression" (printf "%s(object != null ? object : oldObject).metadata.?name.orValue('')%s"
      (ternary "object.metadata.?name.orValue('') == '' ||\n" "" $isForServices) (include "tempo-admission.matchesOneOf" .))) }}
{{- end }}
{{- $wanted := ternary list $rule.namespaces (or (empty $rule.namespaces) (has "*" $rule.namespaces)) | toStrings }}
{{- $namespaces := include "tempo-admission.plainNamespaces" $wanted | fromJsonArray }}
{{- if ne (len $namespaces) (len (uniq $wanted)) }}
{{- $namespaces = list }}
{{- $conditions = append $conditions (dict "name" "is-in-the-namespace" "expression" (printf "request.namespace%s" (include "tempo-admission.matchesOneOf" $wanted))) }}
{{- else if $namespaces }}
{{- range .policy.exempt }}
{{- $namespaces = without $namespaces . }}
{{- end }}
{{- $operations = ternary list $operations (empty $namespaces) }}
{{- end }}
{{- with $rule.chart }}
{{- $conditions = append $conditions (dict "name" "is-of-the-chart" "expression" (printf "[object, oldObject].exists(o, o != null &&\n  o.metadata.?labels[?'helm.sh/chart'].orValue('')%s)"
      (toString . | trim | splitList " " | first | printf "%s-*" | list | include "tempo-admission.matchesOneOf"))) }}
{{- end }}

{{- $suffix := ternary "secrets" (ternary "rule" "by-name" (hasKey $rule "selector")) (eq $form.resource "secrets") }}
{{- $closes := and (eq $form.resource "configmaps") (or $form.closes .policy.strictUpdates) (eq $rule.mode "enforce") }}
{{- $exact := dict "name" (printf "%s.%s" (toString $rule.name | replace "_" "--" | replace "." "---") $suffix) "resource" $form.resource
      "operations" $operations "labels" $selector.all "namespaces" $namespaces "closed" (not (not $closes))
      "conditions" (concat $conditions (include "tempo-admission.keyConditions" (list $form.condition $files) | fromJsonArray)) }}
{{- $isWithin := and (has $form.label $selector.all) (not (has "DELETE" $operations)) }}
{{- range $files }}
{{- $isWithin = and $isWithin (has (trimSuffix ".gz" .) $form.files) }}
{{- end }}
{{- toJson (dict "exact" $exact "files" $files "nameLabel" $selector.nameLabel "isWithinPreset" $isWithin
      "selectsAllOfPreset" (and $isWithin (eq (len $selector.all) 1) (eq (len $operations) 2) (not (or $names $wanted $rule.chart)))) }}
{{- end }}

{{/* Takes a rule, and returns {all, nameLabel} as JSON. A skipped value that is no glob is left out by a requirement too. */}}
{{- define "tempo-admission.requirementsOfRule" -}}
{{- $all := list }}
{{- range $key, $value := (.selector).matchLabels }}
{{- $all = append $all (printf "%s In %s" $key (toString $value)) }}
{{- end }}
{{- range (.selector).matchExpressions }}
{{- $all = append $all (printf "%s %s %s" .key .operator (.values | default list | toStrings | uniq | sortAlpha | join ",")) }}
{{- end }}
{{- $nameLabel := "" }}
{{- range $all }}
{{- if and (not $nameLabel) (regexMatch "^app[.]kubernetes[.]io/name In (.*,)?tempo(,|$)" .) }}
{{- $nameLabel = . }}
{{- end }}
{{- end }}
{{- range $key, $globs := .skipWhenLabel }}
{{- $plain := list }}
{{- range toStrings $globs }}
{{- if regexMatch "^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$" . }}
{{- $plain = append $plain . }}
{{- end }}
{{- end }}
{{- with $plain }}
{{- $all = append $all (printf "%s NotIn %s" $key (uniq . | sortAlpha | join ",")) }}
{{- end }}
{{- end }}
{{- toJson (dict "all" (uniq $all | sortAlpha) "nameLabel" $nameLabel) }}
{{- end }}

{{/* The operations that a rule judges, as JSON. A rule for new Services also puts back what an update strips. */}}
{{- define "tempo-admission.operationsOfRule" -}}
{{- $listed := .operations | default (list "CREATE" "UPDATE" "DELETE") }}
{{- if eq .section "services" }}
{{- $listed = ternary (list "CREATE" "UPDATE") (append $listed "UPDATE") (not (not (or .exact .required))) }}
{{- end }}
{{- $operations := list }}
{{- range list "CREATE" "UPDATE" "DELETE" }}
{{- if and (has . $listed) (or (ne . "DELETE") $.deleteProtection $.allowedChangers ($.changes).removalAnnotation) }}
{{- $operations = append $operations . }}
{{- end }}
{{- end }}
{{- toJson $operations }}
{{- end }}

{{/* A webhook's twin for the objects that only their chart identifies, as JSON. Takes [webhook, its requirement for the name label, charts]. */}}
{{- define "tempo-admission.byChart" -}}
{{- $webhook := deepCopy (first .) }}
{{- $nameLabel := index . 1 }}
{{- $labels := concat (without $webhook.labels $nameLabel) (list (replace " In " " NotIn " $nameLabel) "helm.sh/chart Exists ") }}
{{- $isOfCharts := include "tempo-admission.isOfCharts" (last .) }}
{{- $condition := dict "name" "is-of-a-tempo-chart" "expression" (printf "%s ||\n%s" (replace "@" "object" $isOfCharts) (replace "@" "oldObject" $isOfCharts)) }}
{{- $_ := set $webhook "name" (printf "%s-by-chart" $webhook.name) }}
{{- $_ = set $webhook "labels" (uniq $labels | sortAlpha) }}
{{- set $webhook "conditions" (prepend ($webhook.conditions | default list) $condition) | toJson }}
{{- end }}

{{/* The webhooks for workloads and for tempo-operator, as {name: webhook} in JSON. Takes the policy. */}}
{{- define "tempo-admission.webhooksOfRollouts" -}}
{{- $all := dict }}
{{- $base := dict "operations" (list "CREATE" "UPDATE") "labels" list "namespaces" list "conditions" list }}
{{- if ne .rollouts.workloads "off" }}
{{- $nameLabel := "app.kubernetes.io/name In tempo" }}
{{- $runsTempo := "object.spec.template.spec.containers.exists(c,\n  (c.?command.orValue([]) + c.?args.orValue([])).exists(a, a.contains('config.file')))" }}
{{- $changesPods := "oldObject == null || object.spec.template.spec != oldObject.spec.template.spec" }}
{{- if .strictUpdates }}
{{- $changesPods = `oldObject == null || object.spec.template != oldObject.spec.template ||
(oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
(object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
  object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')` }}
{{- end }}
{{- $_ := set $all "workloads" (merge (dict "name" "workloads" "resource" "workloads" "labels" (list $nameLabel)
      "conditions" (list (dict "name" "runs-tempo" "expression" $runsTempo) (dict "name" "changes-pods" "expression" $changesPods))) $base) }}
{{- if and .recognize.charts .hasRuleForTemposFiles }}
{{- $_ := set $all "workloads-by-chart" (include "tempo-admission.byChart" (list $all.workloads $nameLabel .recognize.charts) | fromJson) }}
{{- end }}
{{- end }}
{{- if ne .rollouts.operator "off" }}
{{- $_ := set $all "operator" (merge (dict "name" "operator" "resource" "operator") $base) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/* Of a list of globs, the names that a selector can list, sorted, as JSON. */}}
{{- define "tempo-admission.plainNamespaces" -}}
{{- $plain := list }}
{{- range toStrings . }}
{{- if regexMatch "^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$" . }}
{{- $plain = append $plain . }}
{{- end }}
{{- end }}
{{- uniq $plain | sortAlpha | toJson }}
{{- end }}
