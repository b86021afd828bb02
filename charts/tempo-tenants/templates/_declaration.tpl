{{- define "tempo-tenants.declaration" -}}
{{ pick .Values "tenants" "access_policies" "tokens" | toYaml }}
{{- end }}

{{/* Fails for what the Job would refuse, beyond what values.schema.json can say. */}}
{{- define "tempo-tenants.check" -}}
{{- include "tempo-tenants.checkNames" . }}
{{- include "tempo-tenants.checkPolicies" . }}
{{- include "tempo-tenants.checkTokens" . }}
{{- if contains "{{" (include "tempo-tenants.declaration" .) }}
{{- fail "the declaration has an unrendered template; write the value" }}
{{- end }}
{{- end }}

{{- define "tempo-tenants.checkNames" -}}
{{- $atGateway := eq .Values.backend "gateway" }}
{{- if and $atGateway (not .Values.tenants) }}
{{- fail "no tenant is declared, which would revoke every token; pass the declaration with --values" }}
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
{{- fail (printf "access policy %s: the tenant of realms[%d] is not declared; add it to tenants" $policy.name $at) }}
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
{{- end }}
{{- end }}

{{/* The declaration that the cluster holds, as YAML. It is empty under `helm template` and Argo CD, which cannot look. */}}
{{- define "tempo-tenants.stored" -}}
{{- lookup "v1" "ConfigMap" .Release.Namespace (include "tempo-tenants.fullname" .) | dig "data" "tenants.yaml" "" }}
{{- end }}
