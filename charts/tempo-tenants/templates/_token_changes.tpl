{{/*
What an upgrade does to the tokens, for the notes. It takes the root context, the stored declaration and the new one. The result
is a JSON object with three sets of names:
  issued     tokens that begin to work;
  revoked    tokens that stop working;
  unrevoked  removed tokens that keep working with the admin API, because the Job has not recorded them.
*/}}
{{- define "tempo-tenants.tokenChanges" -}}
{{- $root := first . }}
{{- $stored := index . 1 }}
{{- $declared := last . }}
{{- $before := include "tempo-tenants.logins" $stored | fromJson }}
{{- $after := include "tempo-tenants.logins" $declared | fromJson }}
{{- $changes := dict "issued" dict "revoked" dict "unrevoked" dict }}
{{- if eq $root.Values.backend "admin-api" }}
{{- $record := lookup "v1" "Secret" $root.Release.Namespace (include "tempo-tenants.ownSecret" $root) | dig "data" "tokens" "" | b64dec }}
{{- /* A removed tenant or access policy stays on the server as it was. */}}
{{- $onServer := pick $stored "tokens" }}
{{- range list "tenants" "access_policies" }}
{{- $_ := set $onServer . (concat (get $stored . | default list) (get $declared . | default list)) }}
{{- end }}
{{- range $token, $login := include "tempo-tenants.logins" $onServer | fromJson }}
{{- /* A Job that keeps a record has already ended the tokens of an inactive tenant. */}}
{{- $mayWork := and $login.tenants (or (not $record) (dig $token "tenants" list $before)) }}
{{- if and $mayWork (not (hasKey $after $token)) (not (contains (printf " %s\n" $token) $record)) }}
{{- $_ := set $changes.unrevoked $token true }}
{{- end }}
{{- end }}
{{- end }}
{{- range $token := keys $before $after }}
{{- $worked := dig $token "tenants" list $before }}
{{- $works := or (dig $token "tenants" list $after) (hasKey $changes.unrevoked $token) }}
{{- if and $works (not $worked) }}
{{- $_ := set $changes.issued $token true }}
{{- else if and $worked (not $works) }}
{{- $_ := set $changes.revoked $token true }}
{{- end }}
{{- end }}
{{- /* The Job cannot write a Secret to a namespace that does not exist. */}}
{{- $secrets := include "tempo-tenants.secrets" (list $root $declared) | fromJson }}
{{- range $namespace := include "tempo-tenants.missingNamespaces" $root | fromJsonArray }}
{{- range get $secrets $namespace }}
{{- $_ := unset $changes.issued (trimPrefix "tempo-token-" .) }}
{{- end }}
{{- end }}
{{- toJson $changes }}
{{- end }}

{{/*
The tokens whose Secret moves to another namespace while their password keeps working, as a JSON set of "NAME (in OLD_NAMESPACE)".
It takes the root context, the stored declaration and the new one. A rotation or the loss of all tenants ends that password anyway.
*/}}
{{- define "tempo-tenants.movedSecrets" -}}
{{- $left := dict }}
{{- range $namespace, $names := include "tempo-tenants.secrets" (initial .) | fromJson }}
{{- range $names }}
{{- $_ := set $left (print $namespace "/" .) (list (trimPrefix "tempo-token-" .) $namespace) }}
{{- end }}
{{- end }}
{{- range $namespace, $names := include "tempo-tenants.secrets" (list (first .) (last .)) | fromJson }}
{{- range $names }}
{{- $_ := unset $left (print $namespace "/" .) }}
{{- end }}
{{- end }}
{{- $moved := dict }}
{{- if $left }}
{{- $before := include "tempo-tenants.logins" (index . 1) | fromJson }}
{{- $after := include "tempo-tenants.logins" (last .) | fromJson }}
{{- range $left }}
{{- $held := get $before (first .) }}
{{- $wanted := get $after (first .) }}
{{- if and $held $wanted (le (int $wanted.generation) (int $held.generation)) }}
{{- $tenants := concat $held.tenants $wanted.tenants }}
{{- if lt (uniq $tenants | len) (len $tenants) }}
{{- $_ := set $moved (printf "%s (in %s)" (first .) (last .)) true }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $moved }}
{{- end }}

{{/*
The names of the entries that are inactive in a new list and absent from the stored one, separated by commas. It takes the
stored list and the new one.
*/}}
{{- define "tempo-tenants.inactiveAndUnknown" -}}
{{- $names := dict }}
{{- range last . }}
{{- if eq (toString .status) "inactive" }}
{{- $_ := set $names .name true }}
{{- end }}
{{- end }}
{{- range first . }}
{{- $_ := unset $names (toString .name) }}
{{- end }}
{{- keys $names | sortAlpha | join ", " }}
{{- end }}

{{/* Prints a set of names as "a, b and 3 more". */}}
{{- define "tempo-tenants.firstFew" -}}
{{- $names := keys . | sortAlpha }}
{{- $shown := min 20 (len $names) | int }}
{{- slice $names 0 $shown | join ", " }}
{{- with sub (len $names) $shown }} and {{ . }} more{{ end }}
{{- end }}
