{{/* The webhooks that send what the policy judges: {mutating, validating}, as `policy webhooks --output helm` prints them. */}}
{{- define "tempo-admission.webhooks" -}}
{{- if not (include "tempo-admission.hasOwnWebhooks" .) }}
{{- include "tempo-admission.derivedWebhooks" . }}
{{- else if include "tempo-admission.ownPolicy" . }}
{{- include "tempo-admission.checkOwnWebhooks" . }}
{{- toYaml .Values.webhooks }}
{{- else }}
{{- fail "the value 'webhooks' needs a policy of your own: set policy.inline or policy.existingConfigMap too, or remove 'webhooks'" }}
{{- end }}
{{- end }}

{{/* Not empty if the value `webhooks` is set. */}}
{{- define "tempo-admission.hasOwnWebhooks" -}}
{{- if or (.Values.webhooks).mutating (.Values.webhooks).validating }}set{{ end }}
{{- end }}

{{/*
Not empty if the value `webhooks` sends a tempo.yaml in ConfigMaps but no Secret, although the policy checks Secrets. For
policy.existingConfigMap, which the chart cannot read, the preset stands in.
*/}}
{{- define "tempo-admission.lacksWebhookForSecrets" -}}
{{- $own := "" }}
{{- range (.Values.webhooks).validating }}
{{- if ne (toString .name) "releases.tempo-admission.io" }}
{{- $own = print $own (toJson .) }}
{{- end }}
{{- end }}
{{- if and (contains `"name":"has-config"` $own) (not (contains `"resources":["secrets"]` $own)) }}
{{- range (include "tempo-admission.policy" . | fromJson).rules }}
{{- if eq (toString .secrets) "true" }}lacks{{ end }}
{{- end }}
{{- end }}
{{- end }}

{{/*
The API server calls mutating webhooks one after the other. So that the waits for a hanging server do not add up with each rule, one
takes the place of all for a resource as soon as a rule has a webhook of its own. Only such a webhook has a dot in its name.
*/}}
{{- define "tempo-admission.derivedWebhooks" -}}
{{- $policy := include "tempo-admission.policy" . | fromJson }}
{{- if .Values.policy.existingConfigMap }}
{{- fail (printf "the chart cannot read policy.existingConfigMap, so it needs the value 'webhooks', which tells the API server what to send: %s" (include "tempo-admission.printWebhooks" .)) }}
{{- end }}
{{- $_ := set $policy "exempt" (append $policy.exempt (include "tempo-admission.namespace" .)) }}
{{- $selections := include "tempo-admission.selections" $policy | fromJsonArray }}
{{- $validating := include "tempo-admission.webhooksOfRules" (list $policy $selections) | fromJson }}
{{- /* With more webhooks, the condition for changes would make the configuration too large for a client-side apply. */}}
{{- $onlyChanges := le (len $validating) 50 }}
{{- $forms := include "tempo-admission.forms" . | fromYaml }}
{{- $mutating := pick $validating "unlabelled" }}
{{- range $resource := list "services" "configmaps" }}
{{- $plain := dict }}
{{- range $name, $webhook := omit $validating "unlabelled" }}
{{- if eq .resource $resource }}
{{- $_ := set $plain $name $webhook }}
{{- end }}
{{- end }}
{{- if keys $plain | join "" | contains "." }}
{{- $merged := list }}
{{- range $selections }}
{{- if eq (get $forms .form).resource $resource }}
{{- $merged = append $merged . }}
{{- end }}
{{- end }}
{{- $expression := include "tempo-admission.mergedCondition" (dict "selections" $merged "resource" $resource "charts" $policy.recognize.charts) }}
{{- $plain = dict $resource (dict "name" $resource "resource" $resource "operations" (list "CREATE" "UPDATE")
      "conditions" (list (dict "name" "is-selected" "expression" $expression))) }}
{{- end }}
{{- $mutating = merge $mutating $plain }}
{{- end }}
{{- $validating = merge $validating (include "tempo-admission.webhooksOfRollouts" $policy | fromJson) }}
{{- with $policy.releases }}
{{- $_ := set $validating "releases" (dict "name" "releases" "resource" "secrets" "operations" (list "CREATE")
      "labels" (list "owner In helm" "status In pending-install,pending-upgrade")
      "conditions" (list (dict "name" "is-a-listed-release" "expression" (include "tempo-admission.isListedRelease" .)))) }}
{{- end }}

{{- $ofPresets := list "services" "overrides" "tenants" "config" "config-secrets" "services-by-chart" "overrides-by-chart" "config-by-chart"
      "config-secrets-by-chart" "unlabelled" "workloads" "workloads-by-chart" "operator" "releases" }}
{{- $printed := dict }}
{{- range $phase, $webhooks := dict "mutating" $mutating "validating" $validating }}
{{- $list := list }}
{{- range concat $ofPresets (keys $webhooks | sortAlpha) | uniq }}
{{- with get $webhooks . }}
{{- $list = append $list (include "tempo-admission.printedWebhook" (dict "root" $ "webhook" . "phase" $phase "exempt" $policy.exempt
      "onlyChanges" $onlyChanges) | fromYaml) }}
{{- end }}
{{- end }}
{{- $_ := set $printed $phase $list }}
{{- end }}
{{- toYaml $printed }}
{{- end }}

{{/* A webhook of _rule-webhooks.tpl as the API takes it. Takes {root, webhook, phase, exempt, onlyChanges}. */}}
{{- define "tempo-admission.printedWebhook" -}}
{{- $mutates := eq .phase "mutating" }}
{{- $exempt := include "tempo-admission.plainNamespaces" .exempt | fromJsonArray }}
{{- $kinds := dict "workloads" (list "apps" "v1" "deployments, statefulsets, daemonsets") "operator" (list "tempo.grafana.com" "v1alpha1" "tempostacks, tempomonolithics") }}
{{- $kind := get $kinds .webhook.resource | default (list "" "v1" .webhook.resource) -}}
name: {{ .webhook.name }}.tempo-admission.io
clientConfig:
  service:
    name: {{ include "tempo-admission.fullname" .root | quote }}
    namespace: {{ include "tempo-admission.namespace" .root | quote }}
    port: 443
    path: {{ ternary "/mutate" "/validate" $mutates }}
admissionReviewVersions: [v1]
failurePolicy: {{ if and .webhook.closed (not $mutates) }}Fail{{ else }}Ignore{{ end }}
matchPolicy: Equivalent
{{- if $mutates }}
reinvocationPolicy: IfNeeded
{{- end }}
sideEffects: None
timeoutSeconds: {{ ternary 3 10 $mutates }}
rules:
- {apiGroups: [{{ first $kind | quote }}], apiVersions: [{{ index $kind 1 }}], resources: [{{ last $kind }}], operations: {{ toJson .webhook.operations }}, scope: Namespaced}
{{- with .webhook }}
namespaceSelector: {{ printf "kubernetes.io/metadata.name %s %s" (ternary "NotIn" "In" (empty .namespaces)) (.namespaces | default $exempt | join ",") | list | include "tempo-admission.labelSelector" }}
objectSelector: {{ .labels | default list | include "tempo-admission.labelSelector" }}
{{- $conditions := .conditions | default list }}
{{- if and .closed $.onlyChanges (not $mutates) }}
{{- $conditions = append $conditions (dict "name" "changes-the-object" "expression" (include "tempo-admission.changesObject" .)) }}
{{- end }}
{{- with $conditions }}
matchConditions: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{/* A label selector as JSON. Takes the requirements of _rule-webhooks.tpl. */}}
{{- define "tempo-admission.labelSelector" -}}
{{- $selector := dict }}
{{- range . }}
{{- $part := splitn " " 3 . }}
{{- $labels := $selector.matchLabels | default dict }}
{{- if and (eq $part._1 "In") (not (contains "," $part._2)) (not (hasKey $labels $part._0)) }}
{{- $_ := set $selector "matchLabels" (set $labels $part._0 $part._2) }}
{{- else }}
{{- $expression := dict "key" $part._0 "operator" $part._1 }}
{{- if hasSuffix "In" $part._1 }}
{{- $_ := set $expression "values" (splitList "," $part._2) }}
{{- end }}
{{- $_ := set $selector "matchExpressions" (append ($selector.matchExpressions | default list) $expression) }}
{{- end }}
{{- end }}
{{- toJson $selector }}
{{- end }}

{{- define "tempo-admission.printWebhooks" -}}
run `tempo-admission policy webhooks --policy policy.yaml --namespace {{ include "tempo-admission.namespace" . }} --service {{ include "tempo-admission.fullname" . }} --fail-closed --output helm > webhooks.yaml` and add `--values webhooks.yaml`
{{- end }}

{{- define "tempo-admission.checkOwnWebhooks" -}}
{{- $name := include "tempo-admission.fullname" . }}
{{- $namespace := include "tempo-admission.namespace" . }}
{{- $advice := include "tempo-admission.printWebhooks" . }}
{{- if not .Values.policy.existingConfigMap }}
{{- $advice = "remove the value with --set-json 'webhooks={\"mutating\":[],\"validating\":[]}', and the chart derives the webhooks" }}
{{- end }}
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
The list `webhooks` of a configuration. Takes {root, kind, webhooks, caBundle}. Which of them may fail closed is what the program
printed. Neither `mode` nor `failurePolicy` changes which names it has, so the way back to audit drops no webhook.

The API server gives a write 34 s in all. It may call three mutating webhooks twice each, so those wait at most 3 s. That leaves 15 s
for a validating webhook that fails open: any longer wait would fail the write after all.
*/}}
{{- define "tempo-admission.webhookList" -}}
{{- $values := .root.Values }}
{{- $failurePolicy := (include "tempo-admission.failurePolicy" .root | fromJson).value }}
{{- $webhooks := list }}
{{- range .webhooks }}
{{- if and $values.rolloutsFailClosed (has .name (list "workloads.tempo-admission.io" "workloads-by-chart.tempo-admission.io")) }}
{{- $webhooks = concat $webhooks (include "tempo-admission.splitByNewConfig" (list $.root .) | fromYamlArray) }}
{{- else if and $values.rolloutsFailClosed (eq .name "releases.tempo-admission.io") }}
{{- $webhooks = concat $webhooks (include "tempo-admission.splitByK3sUpgrade" (list $.root .) | fromYamlArray) }}
{{- else }}
{{- $webhooks = append $webhooks (deepCopy .) }}
{{- end }}
{{- end }}
{{- range $webhook := $webhooks }}
{{- if eq $failurePolicy "Ignore" }}
{{- $_ := set . "failurePolicy" "Ignore" }}
{{- end }}
{{- if and (has .name (list "releases.tempo-admission.io" "k3s-upgrades.tempo-admission.io")) (not (include "tempo-admission.sendsReleases" $.root)) }}
{{- $_ := unset . "rules" }}
{{- end }}
{{- if ($values.events).enabled }}
{{- $_ := set . "sideEffects" "NoneOnDryRun" }}
{{- end }}
{{- $longest := ternary 3 (ternary 15 30 (eq .failurePolicy "Ignore")) (eq .clientConfig.service.path "/mutate") }}
{{- $_ := set . "timeoutSeconds" (min $values.timeoutSeconds $longest) }}
{{- range $field := list "namespaceSelector" "objectSelector" }}
{{- $_ := set $webhook $field (include "tempo-admission.narrowed" (dict "selector" (get $webhook $field) "by" (get $values $field)) | fromYaml) }}
{{- end }}
{{- end }}
{{- $webhooks = concat $webhooks (include "tempo-admission.retiredWebhooks" (list .root .kind $webhooks) | fromJsonArray) }}
{{- range $webhook := $webhooks }}
{{- $_ := set .clientConfig.service "port" $values.service.port }}
{{- with $.caBundle }}
{{- $_ := set $webhook.clientConfig "caBundle" . }}
{{- end }}
{{- end }}
{{- $webhooks | default list | toYaml }}
{{- end }}

{{/*
Not empty if the values let the webhook refuse a Helm release, which is the only reason to send it one. The program does not know the
objectSelector, and so would refuse a release for an object that it never receives.
*/}}
{{- define "tempo-admission.sendsReleases" -}}
{{- $isNarrowed := or .Values.objectSelector.matchLabels .Values.objectSelector.matchExpressions }}
{{- if and (eq .Values.mode "enforce") (include "tempo-admission.readsConfigMaps" .) (not $isNarrowed) }}sends{{ end }}
{{- end }}

{{/*
The installed webhooks that this release no longer needs and cannot drop, as JSON. They stay, but send nothing. Takes [root, kind,
the webhooks that it needs].

Since cert-manager 1.21, cainjector applies each webhook's name and caBundle on the server. A webhook that Helm 4 then leaves out keeps
those two fields, and the API server refuses the configuration as incomplete. Helm 3 patches, and so can drop any webhook.
*/}}
{{- define "tempo-admission.retiredWebhooks" -}}
{{- $root := first . }}
{{- $name := include "tempo-admission.fullname" $root }}
{{- $installed := dict }}
{{- if not (hasPrefix "v3." $root.Capabilities.HelmVersion.Version) }}
{{- $installed = lookup "admissionregistration.k8s.io/v1" (index . 1) "" $name }}
{{- end }}
{{- $retired := dict }}
{{- range $webhook := $installed.webhooks }}
{{- range $installed.metadata.managedFields }}
{{- $owned := dig "fieldsV1" "f:webhooks" (printf `k:{"name":"%s"}` $webhook.name) dict . }}
{{- if and (eq .operation "Apply") $owned (not (hasKey $owned "f:sideEffects")) (eq $name (dig "clientConfig" "service" "name" "" $webhook)) }}
{{- $_ := set $retired $webhook.name (merge (dict "rules" list "failurePolicy" "Ignore" "clientConfig" (pick $webhook.clientConfig "service"))
      (pick $webhook "name" "admissionReviewVersions" "sideEffects")) }}
{{- end }}
{{- end }}
{{- end }}
{{- range last . }}
{{- $_ := unset $retired .name }}
{{- end }}
{{- $sorted := list }}
{{- range $retired }}
{{- $sorted = append $sorted . }}
{{- end }}
{{- toJson $sorted }}
{{- end }}

{{/*
Makes two webhooks of one for workloads, and each write goes to one of them. The second can fail closed, and gets the writes that come
with a tempo.yaml: a creation, or a new checksum. Takes [root, webhook].
*/}}
{{- define "tempo-admission.splitByNewConfig" -}}
{{- $webhook := last . }}
{{- $newConfig := `oldObject == null || ['checksum/config', 'tempo.grafana.com/config.hash'].exists(k,
  object.spec.template.?metadata.?annotations[?k].orValue('') != oldObject.spec.template.?metadata.?annotations[?k].orValue(''))` }}
{{- $sameConfig := deepCopy $webhook }}
{{- $_ := set $sameConfig "matchConditions" (append ($webhook.matchConditions | default list) (dict "name" "same-config" "expression" (printf "!(%s)" $newConfig))) }}
{{- $failurePolicy := ternary "Ignore" "Fail" (include "tempo-admission.closesRollouts" (first .) | empty) }}
{{- $rollouts := merge (dict "name" (replace "workloads" "rollouts" $webhook.name) "failurePolicy" $failurePolicy) $webhook }}
{{- $conditions := list }}
{{- range $webhook.matchConditions }}
{{- if ne .name "changes-pods" }}{{/* A new checksum implies it. */}}
{{- $conditions = append $conditions . }}
{{- end }}
{{- end }}
{{- $_ = set $rollouts "matchConditions" (append $conditions (dict "name" "new-config" "expression" $newConfig)) }}
{{- list $sameConfig $rollouts | toYaml }}
{{- end }}

{{/*
Makes two webhooks of the one for releases, and each release goes to one of them. The second can fail closed, and gets the upgrades that
the Job of a k3s HelmChart starts. An upgrade that starts in an outage fails halfway, and by default that Job then uninstalls the release.
Takes [root, webhook].

The Job runs as the service account helm-RELEASE (pkg/controllers/chart/chart.go in k3s-io/helm-controller). A condition cannot see a
release's chart, so the releases that revoke tokens or repair the webhook are recognized by their names.
*/}}
{{- define "tempo-admission.splitByK3sUpgrade" -}}
{{- $root := first . }}
{{- $webhook := last . }}
{{- $k3sUpgrade := printf `object.metadata.?labels[?'status'].orValue('') == 'pending-upgrade' &&
[object.metadata.?labels[?'name'].orValue('')].exists(release,
  request.userInfo.?username.orValue('').startsWith('system:serviceaccount:') &&
  request.userInfo.username.endsWith(':helm-' + release) &&
  !release.matches('(^|-)(tenants|tempo-admission)(-|$)') &&
  !(release == '%s' && request.namespace == '%s'))` $root.Release.Name $root.Release.Namespace }}
{{- $conditions := $webhook.matchConditions | default list }}
{{- $others := deepCopy $webhook }}
{{- $_ := set $others "matchConditions" (append $conditions (dict "name" "is-no-k3s-upgrade" "expression" (printf "!(%s)" $k3sUpgrade))) }}
{{- $upgrades := deepCopy $webhook }}
{{- $_ = set $upgrades "name" "k3s-upgrades.tempo-admission.io" }}
{{- $_ = set $upgrades "failurePolicy" (ternary "Ignore" "Fail" (include "tempo-admission.closesK3sUpgrades" $root | empty)) }}
{{- $_ = set $upgrades "matchConditions" (append $conditions (dict "name" "is-a-k3s-upgrade" "expression" $k3sUpgrade)) }}
{{- list $others $upgrades | toYaml }}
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
Configurations with what the printed webhooks select, for `serve --webhooks`: it reports a policy that needs more. What
namespaceSelector and objectSelector leave out on purpose is not in it.
*/}}
{{- define "tempo-admission.registered" -}}
{{- $webhooks := include "tempo-admission.webhooks" . | fromYaml }}
{{- range $phase, $kind := dict "mutating" "MutatingWebhookConfiguration" "validating" "ValidatingWebhookConfiguration" }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: {{ $kind }}
metadata: {name: {{ include "tempo-admission.fullname" $ | quote }}}
{{- $sent := list }}
{{- range get $webhooks $phase }}{{/* The ConfigMap also has the policy, and must stay small enough for kubectl apply. */}}
{{- $sent = append $sent (pick . "name" "rules" "namespaceSelector" "objectSelector" "matchConditions"
      | merge (dict "clientConfig" (dict "service" (pick .clientConfig.service "namespace")))) }}
{{- end }}
webhooks:
{{- toYaml $sent | nindent (ternary 2 0 (empty $sent)) }}
{{- end }}
{{- end }}
