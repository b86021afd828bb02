{{/*
Derives the webhooks from the policy's rules. src/policy/webhooks is the model, and tests/e2e/test_derived_webhooks.py holds the two
equal.

Here a selection is {name, form, operations, labels, nameLabel, namespaces, names, chart, dataKeys, closed}, and a webhook is {name,
resource, operations, labels, namespaces, conditions, closed}. A requirement of `labels` is the string "KEY OPERATOR VALUE,VALUE",
which Helm can sort and compare. `nameLabel` is the requirement for Tempo's name label, or "". An empty list restricts nothing.
*/}}

{{/* The presets' webhooks, by name. */}}
{{- define "tempo-admission.forms" -}}
services: {resource: services, label: app.kubernetes.io/name In tempo, files: []}
overrides: {resource: configmaps, label: app.kubernetes.io/name In tempo, files: [overrides.yaml], condition: has-overrides}
tenants: {resource: configmaps, label: tempo-admission.io/tenants In true, files: [tenants.yaml], condition: has-tenants}
config: {resource: configmaps, label: app.kubernetes.io/name In tempo, files: [tempo.yaml], condition: has-config}
config-secrets: {resource: secrets, label: app.kubernetes.io/name In tempo, files: [tempo.yaml], condition: has-config}
{{- end }}

{{/* Takes the policy, and returns as JSON a selection for each resource of each rule that selects anything. */}}
{{- define "tempo-admission.selections" -}}
{{- $policy := . }}
{{- $forms := include "tempo-admission.forms" . | fromYaml }}
{{- $stems := include "tempo-admission.webhookStems" .rules | fromJson }}
{{- $all := list }}
{{- range $rule := .rules }}
{{- $name := get (dict "services" "services" "tenants" .format "configs" "config") .section }}
{{- if not (has $name (list "services" "overrides" "tenants" "config")) }}
{{- fail (printf "the rule '%s' needs a format: overrides or tenants" (toString .name)) }}
{{- end }}
{{- $selector := include "tempo-admission.requirementsOfRule" . | fromJson }}
{{- $selection := dict "operations" (include "tempo-admission.operationsOfRule" . | fromJsonArray) "labels" $selector.all "nameLabel" $selector.nameLabel
      "chart" (.chart | default "" | toString | trim | splitList " " | first)
      "dataKeys" (ternary list (get . "keys" | default (list .key)) (eq $name "services") | include "tempo-admission.dataKeys" | fromJsonArray) }}
{{- range list "namespaces" "names" }}
{{- $globs := get $rule . | default list | toStrings }}
{{- $_ := set $selection . (ternary list $globs (has "*" $globs)) }}
{{- end }}
{{- $judged := include "tempo-admission.unlessExempt" (list $selection.namespaces $policy.exempt) | fromJsonArray }}
{{- $isOnlyExempt := and (include "tempo-admission.arePlainNamespaces" $selection.namespaces) (not $judged) }}
{{- if and $selection.operations (not $isOnlyExempt) }}
{{- range ternary (list $name "config-secrets") (list $name) (and (eq $name "config") (eq (toString $rule.secrets) "true")) }}
{{- $form := get $forms . }}
{{- $suffix := ternary "secrets" (ternary "rule" "by-name" (hasKey $rule "selector")) (eq $form.resource "secrets") }}
{{- $closes := and (ne $form.resource "services") (eq $rule.mode "enforce") }}
{{- $all = append $all (merge (dict "name" (printf "%s.%s" (get $stems (toString $rule.name)) $suffix) "form" . "closed" $closes) $selection) }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/* Takes the rules, and returns as JSON how the name of each one's own webhook starts. Of a--b and a_b, the second gets a--b.2. */}}
{{- define "tempo-admission.webhookStems" -}}
{{- $stems := dict }}
{{- range . }}
{{- $_ := set $stems (toString .name) (toString .name | replace "_" "--" | replace "." "---") }}
{{- end }}
{{- $uses := dict }}
{{- range $name, $stem := $stems }}
{{- $use := add1 (get $uses $stem | default 0) }}
{{- $_ := set $uses $stem $use }}
{{- $_ = set $stems $name (ternary $stem (printf "%s.%d" $stem $use) (eq $use 1)) }}
{{- end }}
{{- toJson $stems }}
{{- end }}

{{/* Takes the name of a form, and returns as JSON what that webhook of the presets selects. */}}
{{- define "tempo-admission.selectionOfPresets" -}}
{{- $form := get (include "tempo-admission.forms" . | fromYaml) . }}
{{- toJson (dict "name" . "form" . "operations" (list "CREATE" "UPDATE") "labels" (list $form.label) "nameLabel" (ternary "" $form.label (eq . "tenants"))
      "namespaces" list "names" list "chart" "" "dataKeys" (include "tempo-admission.dataKeys" $form.files | fromJsonArray) "closed" false) }}
{{- end }}

{{/*
Takes the rules' selections, and returns {name: selection} as JSON for the webhooks that send them. A webhook of the presets may fail
closed only if one enforcing rule selects all that it sends.
*/}}
{{- define "tempo-admission.sentSelections" -}}
{{- $presets := dict }}
{{- range $name, $_ := include "tempo-admission.forms" . | fromYaml }}
{{- $_ := set $presets $name (include "tempo-admission.selectionOfPresets" $name | fromJson) }}
{{- end }}
{{- range . }}
{{- $preset := get $presets .form }}
{{- if and .closed (deepEqual (omit . "name" "closed") (omit $preset "name" "closed")) }}
{{- $_ := set $preset "closed" true }}
{{- end }}
{{- end }}
{{- $used := dict }}
{{- $uncovered := dict }}
{{- range . }}
{{- $preset := get $presets .form }}
{{- $isWithin := and (has (first $preset.labels) .labels) (not (has "DELETE" .operations)) }}
{{- range .dataKeys }}
{{- $isWithin = and $isWithin (has . $preset.dataKeys) }}
{{- end }}
{{- if and $isWithin (or $preset.closed (not .closed)) }}
{{- $_ := set $used .form $preset }}
{{- else }}
{{- $_ := set $uncovered .name . }}
{{- end }}
{{- end }}
{{- merge $used (include "tempo-admission.sharedSelections" $uncovered | fromJson) | toJson }}
{{- end }}

{{/* Takes [policy, its selections], and returns {name: webhook} as JSON for its rules about Services, ConfigMaps and Secrets. */}}
{{- define "tempo-admission.webhooksOfRules" -}}
{{- $policy := first . }}
{{- $forms := include "tempo-admission.forms" . | fromYaml }}
{{- $charts := $policy.recognize.charts | default list }}
{{- $all := dict }}
{{- range include "tempo-admission.sentSelections" (last .) | fromJson }}
{{- $webhook := include "tempo-admission.webhookOfSelection" (list . (get $forms .form) $policy.exempt) | fromJson }}
{{- $_ := set $all .name $webhook }}
{{- if and .nameLabel $charts }}
{{- $_ := set $all (printf "%s-by-chart" .name) (include "tempo-admission.byChart" (list $webhook .nameLabel $charts) | fromJson) }}
{{- end }}
{{- end }}

{{- $unlabelledKeys := list }}
{{- range last . }}
{{- if and $policy.recognize.unlabelled .nameLabel (has .form (list "overrides" "config")) (without .operations "DELETE") }}
{{- $unlabelledKeys = concat $unlabelledKeys .dataKeys }}
{{- end }}
{{- end }}
{{- if $unlabelledKeys }}
{{- $conditions := list (dict "name" "may-be-tempos" "expression" (include "tempo-admission.mayBeTempos" .)) }}
{{- with $charts }}
{{- $conditions = append $conditions (dict "name" "is-of-no-tempo-chart" "expression" (include "tempo-admission.isOfCharts" . | replace "@" "object" | printf "!%s")) }}
{{- end }}
{{- with include "tempo-admission.hasKey" $unlabelledKeys }}
{{- $conditions = append $conditions (dict "name" "has-files" "expression" .) }}
{{- end }}
{{- $_ := set $all "unlabelled" (dict "name" "unlabelled" "resource" "configmaps" "operations" (list "CREATE" "UPDATE")
      "labels" (list "app.kubernetes.io/name NotIn tempo") "namespaces" list "conditions" $conditions) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/* Takes [selection, its form, exempt namespaces], and returns the webhook that sends just that, as JSON. */}}
{{- define "tempo-admission.webhookOfSelection" -}}
{{- $selection := first . }}
{{- $form := index . 1 }}
{{- $conditions := list }}
{{- with $selection.names }}
{{- $conditions = append $conditions (dict "name" "has-the-name" "expression" (include "tempo-admission.hasName" (list $form.resource .))) }}
{{- end }}
{{- $namespaces := list }}
{{- if include "tempo-admission.arePlainNamespaces" $selection.namespaces }}
{{- $namespaces = include "tempo-admission.unlessExempt" (list $selection.namespaces (last .)) | fromJsonArray }}
{{- else if $selection.namespaces }}
{{- $conditions = append $conditions (dict "name" "is-in-the-namespace" "expression" (include "tempo-admission.isInNamespace" $selection.namespaces)) }}
{{- end }}
{{- with $selection.chart }}
{{- $conditions = append $conditions (dict "name" "is-of-the-chart" "expression" (printf "%s-*" . | list | include "tempo-admission.matchesOneOf"
      | printf "o.metadata.?labels[?'helm.sh/chart'].orValue('')%s" | include "tempo-admission.forEitherObject")) }}
{{- end }}
{{- with include "tempo-admission.hasKey" $selection.dataKeys }}
{{- $conditions = append $conditions (dict "name" $form.condition "expression" .) }}
{{- end }}
{{- toJson (dict "name" $selection.name "resource" $form.resource "operations" $selection.operations "labels" $selection.labels
      "namespaces" $namespaces "conditions" $conditions "closed" $selection.closed) }}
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
{{- $changesPods := `oldObject == null || object.spec.template != oldObject.spec.template ||
(oldObject.spec.?replicas.orValue(1) == 0 && object.spec.?replicas.orValue(1) > 0) ||
(object.spec.?replicas.orValue(1) < oldObject.spec.?replicas.orValue(1) &&
  object.spec.?persistentVolumeClaimRetentionPolicy.?whenScaled.orValue('') == 'Delete')` }}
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

{{/* Not empty if there are globs, and a selector can list them all. */}}
{{- define "tempo-admission.arePlainNamespaces" -}}
{{- if and . (eq (include "tempo-admission.plainNamespaces" . | fromJsonArray | len) (uniq . | len)) }}plain{{ end }}
{{- end }}

{{/* Takes [namespaces, exempt namespaces], and returns the others, sorted, as JSON. */}}
{{- define "tempo-admission.unlessExempt" -}}
{{- $namespaces := first . }}
{{- range last . }}
{{- $namespaces = without $namespaces . }}
{{- end }}
{{- uniq $namespaces | sortAlpha | toJson }}
{{- end }}
