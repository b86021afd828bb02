{{/*
Whether the upgrade takes access away at the gateway: a token loses a tenant or a scope, or a rotation ends a password at once. The
checks in this file let such an upgrade pass. ends_gateway_access() in src/tempo/declared/client_restarts.cpp has the same rule, but
no password file.
*/}}
{{- define "tempo-tenants.endsAccess" -}}
{{- $wanted := include "tempo-tenants.lists" . | fromJson | include "tempo-tenants.logins" | fromJson }}
{{- $held := list }}
{{- range $token, $login := include "tempo-tenants.stored" . | fromYaml | include "tempo-tenants.logins" | fromJson }}
{{- if $login.tenants }}
{{- $oldest := ternary $login.generation 1 $login.hasOverlapEnded }}
{{- $held = append $held (dict "token" $token "access" (concat $login.tenants $login.scopes) "generation" $oldest) }}
{{- end }}
{{- end }}
{{- /* After a failed upgrade or a restore, the password file may grant more than the stored declaration. */}}
{{- $file := lookup "v1" "Secret" .Release.Namespace .Values.gateway.passwordSecret | dig "data" ".htpasswd" "" | b64dec }}
{{- range regexFindAll `(?m)^[\w|-]+\.[a-z-]+\.[a-z0-9-]+:` $file -1 }}
{{- $user := trimSuffix ":" . | splitList "." }}
{{- $access := first $user | splitList "|" }}
{{- range index $user 1 | splitList "-" }}
{{- $access = append $access (print "traces:" .) }}
{{- end }}
{{- $suffix := regexFind `-v\d+-(m\d+-)?$` (last $user) }}
{{- $generation := regexFind `\d+` $suffix | default 1 }}
{{- $held = append $held (dict "token" (trimSuffix $suffix (last $user)) "access" $access "generation" $generation) }}
{{- end }}
{{- range $held }}
{{- $login := get $wanted .token | default (dict "tenants" list "scopes" list) }}
{{- $access := concat $login.tenants $login.scopes }}
{{- $loses := gt (concat $access .access | uniq | len) (len $access) }}
{{- if or $loses (and $login.hasOverlapEnded (gt (int $login.generation) (int .generation))) }}true{{ break }}{{ end }}
{{- end }}
{{- end }}

{{/* Fails for a misspelt revocation. src/check/compare/empty_revocations.cpp does the same for `check --base`. */}}
{{- define "tempo-tenants.checkRevocations" -}}
{{- $stored := include "tempo-tenants.stored" . | fromYaml }}
{{- if and $stored (not $stored.Error) }}
{{- $declared := include "tempo-tenants.lists" . | fromJson }}
{{- $unknown := list }}
{{- range $list, $kind := dict "tenants" "tenant" "access_policies" "access policy" "tokens" "token" }}
{{- with include "tempo-tenants.inactiveAndUnknown" (list (get $stored $list | default list) (get $declared $list | default list)) }}
{{- $unknown = append $unknown (print $kind " " .) }}
{{- end }}
{{- end }}
{{- if and $unknown (not (include "tempo-tenants.endsAccess" .)) }}
{{- fail (printf `these entries were not declared before, so setting them to inactive revokes nothing: %s.
Correct the name, or delete the entry. To declare a tenant with only one token, use the lists:
  tenants: [{name: NAME}]
  access_policies: [{name: write-NAME, realms: [{tenant: NAME}], scopes: [traces:write]}]
  tokens: [{name: write-NAME, access_policy: write-NAME}]` (join "; " $unknown)) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Neither default is safe: without the NetworkPolicy Tempo is open, and with it existing clients are cut off. */}}
{{- define "tempo-tenants.checkNetworkPolicy" -}}
{{- if and (kindIs "invalid" .Values.networkPolicy.enabled) (not (include "tempo-tenants.endsAccess" .)) }}
{{- fail `networkPolicy.enabled is not set. Tempo's own Services check no token, so choose one of these in your values file:
  networkPolicy: {enabled: true}    Clients must use the gateway. Admit Prometheus with networkPolicy.alsoFrom.
  networkPolicy: {enabled: false}   Any pod can read and write any tenant's traces without a token.
If clients still reach Tempo directly, write false until they all use the gateway.` }}
{{- end }}
{{- end }}
