{{/*
The names of the token Secrets by namespace, as JSON, found as in src/provision/grant.cpp. It takes the root context and a
declaration. The gateway's Job reads no Secret of an inactive token.
*/}}
{{- define "tempo-tenants.secrets" -}}
{{- $root := first . }}
{{- $declared := last . }}
{{- $named := dict }}
{{- range $list := list "tenants" "access_policies" }}
{{- range get $declared $list | default list }}
{{- $_ := set $named (print $list "/" .name) . }}
{{- end }}
{{- end }}
{{- $secrets := dict }}
{{- range $declared.tokens }}
{{- $policy := get $named (print "access_policies/" .access_policy) | default dict }}
{{- $tenant := dict }}
{{- if and (kindIs "slice" $policy.realms) (eq (len $policy.realms) 1) (kindIs "map" (first $policy.realms)) }}
{{- $tenant = get $named (print "tenants/" (first $policy.realms).tenant) | default dict }}
{{- end }}
{{- if or (ne $root.Values.backend "gateway") (not (has "inactive" (list .status $policy.status $tenant.status))) }}
{{- $namespace := coalesce .secretNamespace $tenant.secretNamespace $root.Release.Namespace | toString }}
{{- $_ := set $secrets $namespace (append (get $secrets $namespace | default list) (print "tempo-token-" .name)) }}
{{- end }}
{{- end }}
{{- toJson $secrets }}
{{- end }}

{{/* The Secret that tells the Job which tokens it has issued: the password file, or the record in src/provision/token_record.hpp. */}}
{{- define "tempo-tenants.ownSecret" -}}
{{ ternary .Values.gateway.passwordSecret (print (include "tempo-tenants.fullname" .) "-issued") (eq .Values.backend "gateway") }}
{{- end }}

{{/* Releases of one name in two namespaces may both write to a third. */}}
{{- define "tempo-tenants.role" -}}
{{ include "tempo-tenants.fullname" . }}.{{ .Release.Namespace }}
{{- end }}

{{/*
The namespaces of token Secrets that are missing or terminating, as a JSON list. A Role there would fail the upgrade before
its Job runs. A parent chart may be about to create a namespace that is new in the declaration.
*/}}
{{- define "tempo-tenants.missingNamespaces" -}}
{{- $missing := list }}
{{- if dig "skipMissing" true (.Values.otherNamespaces | default dict) }}
{{- $stored := include "tempo-tenants.secrets" (list . (include "tempo-tenants.stored" . | fromYaml)) | fromJson }}
{{- range $namespace, $_ := omit (include "tempo-tenants.secrets" (list . (include "tempo-tenants.lists" . | fromJson)) | fromJson) .Release.Namespace }}
{{- if not (lookup "rbac.authorization.k8s.io/v1" "Role" $namespace (include "tempo-tenants.role" $)) }}
{{- $found := lookup "v1" "Namespace" "" $namespace }}
{{- if $found }}
{{- if $found.metadata.deletionTimestamp }}
{{- $missing = append $missing $namespace }}
{{- end }}
{{- else if or (hasKey $stored $namespace) (not (contains "/charts/" $.Template.BasePath)) }}
{{- if lookup "v1" "Namespace" "" "default" }}{{/* Without a cluster, every lookup is empty. */}}
{{- $missing = append $missing $namespace }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $missing }}
{{- end }}
