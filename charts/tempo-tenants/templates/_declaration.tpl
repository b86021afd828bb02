{{/*
The three lists as JSON: those of the values, and after them the five entries of each tenant in tenantsByName.
src/helm/tenants_chart.cpp does the same for `check`.
*/}}
{{- define "tempo-tenants.lists" -}}
{{- $lists := pick .Values "tenants" "access_policies" "tokens" }}
{{- range $tenant, $entry := .Values.tenantsByName }}
{{- if not (kindIs "map" $entry) }}
{{- fail (printf "tenantsByName.%s is null; write {} for the defaults, or set status: inactive" $tenant) }}
{{- end }}
{{- $tenants := list (set (omit $entry "expiration" "write" "read" "limits") "name" $tenant) }}
{{- $_ := set $lists "tenants" (concat ($lists.tenants | default list) $tenants) }}
{{- range $scope := list "write" "read" }}
{{- $name := include "tempo-tenants.derivedName" (list $scope $tenant) }}
{{- $policy := dict "name" $name "realms" (list (dict "tenant" $tenant)) "scopes" (list (print "traces:" $scope)) }}
{{- $token := set (set (pick $entry "expiration") "name" $name) "access_policy" $name }}
{{- range $field, $value := get $entry $scope | default dict }}
{{- $_ := set $token $field $value }}
{{- end }}
{{- $_ := set $lists "access_policies" (append ($lists.access_policies | default list) $policy) }}
{{- $_ := set $lists "tokens" (append ($lists.tokens | default list) $token) }}
{{- end }}
{{- end }}
{{- toJson $lists }}
{{- end }}

{{/* It takes a scope and a tenant. A Secret's name has neither capitals nor underscores. */}}
{{- define "tempo-tenants.derivedName" -}}
{{ first . }}-{{ last . | lower | replace "_" "-" }}
{{- end }}

{{- define "tempo-tenants.declaration" -}}
{{ include "tempo-tenants.lists" . | fromJson | toYaml }}
{{- end }}

{{/* Fails for what the Job would refuse, beyond what values.schema.json can say, and for mistakes that leave access open. */}}
{{- define "tempo-tenants.check" -}}
{{- include "tempo-tenants.checkShortForm" . }}
{{- $declared := dict "Values" (include "tempo-tenants.lists" . | fromJson) }}
{{- $_ := merge $declared.Values (pick .Values "backend" "policyConfigMap") }}
{{- include "tempo-tenants.checkNames" $declared }}
{{- include "tempo-tenants.checkPolicies" $declared }}
{{- include "tempo-tenants.checkTokens" $declared }}
{{- if contains "{{" (include "tempo-tenants.declaration" .) }}
{{- fail "the values contain an unrendered template; replace it with its value" }}
{{- end }}
{{- include "tempo-tenants.checkValueless" (list . "tenantsByName" "{}") }}
{{- include "tempo-tenants.checkValueless" (list . "tokens" "[]") }}
{{- if eq .Values.backend "gateway" }}
{{- include "tempo-tenants.checkRevocations" . }}
{{- include "tempo-tenants.checkNetworkPolicy" . }}
{{- end }}
{{- end }}

{{/*
A key without a value drops the entries of earlier files, which may be an accident. It takes the root context, the key and
its empty value. The other two lists need no such check: a token that loses its access policy or tenant is refused.
*/}}
{{- define "tempo-tenants.checkValueless" -}}
{{- $root := first . }}
{{- $key := index . 1 }}
{{- if kindIs "invalid" (index $root.Values $key) }}
{{- $hint := printf "remove the key to keep the entries of earlier files, or write %s: %s if it is meant to be empty" $key (last .) }}
{{- if include "tempo-tenants.stored" $root }}
{{- with include "tempo-tenants.droppedTokens" (list $root $key) | fromJsonArray }}
{{- fail (printf "%s has no value, which would revoke %s; %s" $key (sortAlpha . | join ", ") $hint) }}
{{- end }}
{{- else if lookup "v1" "Secret" $root.Release.Namespace (include "tempo-tenants.ownSecret" $root) }}
{{- /* Tokens outlive their release. Without a cluster nothing is found, and the Job decides. */}}
{{- fail (printf "%s has no value, which may revoke tokens; %s" $key $hint) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The keys without a value that the Job must judge, because the chart cannot look. See src/provision/valueless_keys.hpp. */}}
{{- define "tempo-tenants.valuelessKeys" -}}
{{- $keys := list }}
{{- range list "tenantsByName" "access_policies" "tokens" }}
{{- if kindIs "invalid" (index $.Values .) }}
{{- $keys = append $keys . }}
{{- end }}
{{- end }}
{{- if and $keys (not (include "tempo-tenants.seesCluster" .)) }}
{{- join "," $keys }}
{{- end }}
{{- end }}

{{/* The active tokens of the stored declaration that are gone and may have come from a key, as a JSON list. */}}
{{- define "tempo-tenants.droppedTokens" -}}
{{- $root := first . }}
{{- $stored := include "tempo-tenants.stored" $root | fromYaml }}
{{- $active := list }}
{{- range include "tempo-tenants.secrets" (list $root $stored) | fromJson }}
{{- $active = concat $active . }}
{{- end }}
{{- $declared := dict }}
{{- range $list, $entries := include "tempo-tenants.lists" $root | fromJson }}
{{- range $entries }}
{{- $_ := set $declared (print $list "/" .name) true }}
{{- end }}
{{- end }}
{{- $dropped := list }}
{{- range $stored.tokens }}
{{- $name := toString .name }}
{{- if and (has (print "tempo-token-" $name) $active) (ne (toString .status) "inactive") (not (hasKey $declared (print "tokens/" $name))) }}
{{- /* An entry of tenantsByName takes its access policies with it. So does a list of them that has no value either. */}}
{{- $isShort := and (regexMatch "^(read|write)-" $name) (eq $name (toString .access_policy)) (not (hasKey $declared (print "access_policies/" $name))) }}
{{- $isListed := or (not $isShort) (kindIs "invalid" $root.Values.access_policies) }}
{{- if ternary $isListed $isShort (eq (last $) "tokens") }}
{{- $dropped = append $dropped $name }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $dropped }}
{{- end }}

{{/* It comes first, because the other checks name places in the lists. */}}
{{- define "tempo-tenants.checkShortForm" -}}
{{- $rule := list "^[a-z0-9][a-z0-9-]{1,56}[a-z0-9]$" "3 to 58 of a-z 0-9 -, with a letter or digit at both ends" }}
{{- if eq .Values.backend "gateway" }}
{{- $rule = list "^[A-Za-z0-9_-]{0,57}[A-Za-z0-9]$" "1 to 58 of A-Z a-z 0-9 - _, with a letter or digit at the end" }}
{{- end }}
{{- $kinds := dict "tenants" "tenant" "access_policies" "access policy" "tokens" "token" }}
{{- $taken := dict }}
{{- range $list, $kind := $kinds }}
{{- range $at, $_ := get $.Values $list | default list }}
{{- $_ := set $taken (print $kind " " .name) (printf "%s[%d]" $list $at) }}
{{- end }}
{{- end }}
{{- range $tenant, $_ := .Values.tenantsByName }}
{{- $place := print "tenantsByName." $tenant }}
{{- if not (regexMatch (first $rule) $tenant) }}
{{- fail (printf "tenantsByName: %q is not a valid name; use %s" $tenant (last $rule)) }}
{{- else if eq $tenant "overrides" }}
{{- fail (printf "%s: the name is reserved by Tempo; choose another name" $place) }}
{{- end }}
{{- $objects := list (print "tenant " $tenant) }}
{{- range $scope := list "write" "read" }}
{{- $name := include "tempo-tenants.derivedName" (list $scope $tenant) }}
{{- $objects = concat $objects (list (print "access policy " $name) (print "token " $name)) }}
{{- end }}
{{- range $objects }}
{{- if hasKey $taken . }}
{{- fail (printf "%s and %s both declare the %s; remove or rename one of them" $place (get $taken .) .) }}
{{- end }}
{{- $_ := set $taken . $place }}
{{- end }}
{{- end }}
{{- end }}

{{- define "tempo-tenants.checkNames" -}}
{{- $atGateway := eq .Values.backend "gateway" }}
{{- /* With the admin API, an access policy for the tenant "*" needs no declared tenant. */}}
{{- if and (not .Values.tenants) (or $atGateway (not .Values.access_policies)) }}
{{- fail "no tenant is declared, which would revoke every token; pass the declaration with --values, and set status: inactive to revoke" }}
{{- end }}
{{- range $list := list "tenants" "access_policies" "tokens" }}
{{- $rule := list "^[a-z0-9][a-z0-9-]{1,62}[a-z0-9]$" "3 to 64 of a-z 0-9 -, with a letter or digit at both ends" }}
{{- if and $atGateway (eq $list "tenants") }}
{{- $rule = list "^[A-Za-z0-9_-]{1,64}$" "1 to 64 of A-Z a-z 0-9 - _" }}
{{- end }}
{{- $seen := dict }}
{{- range $at, $_ := get $.Values $list | default list }}
{{- if not (regexMatch (first $rule) .name) }}
{{- fail (printf "%s[%d].name is not valid; use %s" $list $at (last $rule)) }}
{{- else if and (eq $list "tenants") (eq .name "overrides") }}
{{- fail (printf "tenants[%d].name is reserved by Tempo; choose another name" $at) }}
{{- else if hasKey $seen .name }}
{{- fail (printf "%s[%d] has the name of %s[%d]; names must be unique" $list $at $list (get $seen .name)) }}
{{- end }}
{{- $_ := set $seen .name $at }}
{{- end }}
{{- end }}
{{- end }}

{{- define "tempo-tenants.checkPolicies" -}}
{{- $tenants := dict "*" true }}
{{- range .Values.tenants }}
{{- $_ := set $tenants .name true }}
{{- end }}
{{- range $policy := .Values.access_policies }}
{{- $special := ternary "the scope admin" "" (has "admin" .scopes) }}
{{- $bytes := 0 }}
{{- range $at, $_ := .realms }}
{{- if not (hasKey $tenants .tenant) }}
{{- fail (printf "access policy %s: the tenant of realms[%d] is not declared; remove that realm if the tenant has left, or else declare the tenant" $policy.name $at) }}
{{- else if and .label_policies (eq $.Values.backend "gateway") }}
{{- $special = "label policies" }}
{{- else if eq .tenant "*" }}
{{- $special = "the tenant \"*\"" }}
{{- end }}
{{- $bytes = add $bytes (len .tenant) 1 }}
{{- end }}
{{- if ne $.Values.backend "gateway" }}
{{- if and $special (not $.Values.policyConfigMap) }}
{{- fail (printf "access policy %s: the built-in policy refuses %s; allow it in a policyConfigMap" .name $special) }}
{{- end }}
{{- else if $special }}
{{- fail (printf "access policy %s: the gateway cannot enforce %s; name whole tenants, with the scopes traces:read and traces:write" .name $special) }}
{{- else if gt $bytes 4096 }}
{{- fail (printf "access policy %s: the names of its tenants exceed the 4096 bytes of a user name; split it" .name) }}
{{- end }}
{{- end }}
{{- end }}

{{- define "tempo-tenants.checkTokens" -}}
{{- $policies := dict }}
{{- range .Values.access_policies }}
{{- $_ := set $policies .name true }}
{{- end }}
{{- range .Values.tokens }}
{{- if not (hasKey $policies .access_policy) }}
{{- fail (printf "token %s: its access policy is not declared; add it to access_policies" .name) }}
{{- else if and (kindIs "string" .expiration) (not (hasPrefix "0001-01-01T" .expiration)) }}
{{- if (toDate "2006-01-02T15:04:05Z07:00" .expiration).IsZero }}
{{- fail (printf "token %s: expiration is not an RFC 3339 timestamp; write it as YYYY-MM-DDThh:mm:ssZ" .name) }}
{{- end }}
{{- end }}
{{- if not .rotation }}
{{- else if ne $.Values.backend "gateway" }}
{{- fail (printf "token %s: rotation is not supported with the admin API; declare a token with another name, and give this one an expiration" .name) }}
{{- else if (toDate "2006-01-02T15:04:05Z07:00" .rotation.oldValueUntil).IsZero }}
{{- fail (printf "token %s: rotation.oldValueUntil is not an RFC 3339 timestamp; write it as YYYY-MM-DDThh:mm:ssZ" .name) }}
{{- end }}
{{- end }}
{{- end }}

{{/* The declaration that the cluster holds, as YAML. It is empty under `helm template` and Argo CD, which cannot look. */}}
{{- define "tempo-tenants.stored" -}}
{{- lookup "v1" "ConfigMap" .Release.Namespace (include "tempo-tenants.fullname" .) | dig "data" "tenants.yaml" "" }}
{{- end }}

{{/* Empty under `helm template` and Argo CD. In a cluster even an empty list is found, and Helm lists Secrets for its releases. */}}
{{- define "tempo-tenants.seesCluster" -}}
{{- if or (include "tempo-tenants.stored" .) (lookup "v1" "Secret" .Release.Namespace "") }}true{{ end }}
{{- end }}
