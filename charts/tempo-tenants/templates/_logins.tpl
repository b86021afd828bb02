{{/*
What the gateway's login of each token holds, by the token's name, as JSON. It takes a declaration. A token that does not work
has no tenants. The stored declaration may have been edited by hand, so a field may have any type. Of two tenants or access
policies with the same name, the later one counts.
*/}}
{{- define "tempo-tenants.logins" -}}
{{- $statuses := dict }}
{{- range .tenants }}
{{- $_ := set $statuses (toString .name) (toString .status) }}
{{- end }}
{{- $policies := dict }}
{{- range .access_policies }}
{{- $_ := set $policies (toString .name) . }}
{{- end }}
{{- $logins := dict }}
{{- range .tokens }}
{{- $policy := get $policies (toString .access_policy) | default dict }}
{{- $end := toDate "2006-01-02T15:04:05Z07:00" (toString .expiration | upper) }}
{{- $tenants := dict }}
{{- if and (not (has "inactive" (list .status $policy.status))) (or $end.IsZero ($end.After now)) }}
{{- range ternary $policy.realms list (kindIs "slice" $policy.realms) }}
{{- if and (kindIs "map" .) (ne (get $statuses (toString .tenant)) "inactive") }}
{{- $_ := set $tenants (toString .tenant) true }}
{{- end }}
{{- end }}
{{- end }}
{{- $rotation := ternary .rotation dict (kindIs "map" .rotation) }}
{{- $overlapEnd := toDate "2006-01-02T15:04:05Z07:00" (toString $rotation.oldValueUntil | upper) }}
{{- $_ := set $logins (toString .name) (dict "tenants" (keys $tenants) "scopes" (toStrings $policy.scopes | uniq)
      "generation" (dig "generation" 1 $rotation | int) "hasOverlapEnded" (not (or $overlapEnd.IsZero ($overlapEnd.After now)))) }}
{{- end }}
{{- toJson $logins }}
{{- end }}

{{/*
Why the clients of a token need a restart, or nothing. It takes the login that they hold and the new one. The rule is that of
src/tempo/declared/client_restarts.cpp.
*/}}
{{- define "tempo-tenants.whyRestart" -}}
{{- $held := first . }}
{{- $wanted := last . }}
{{- $tenants := concat $held.tenants $wanted.tenants }}
{{- $both := concat $tenants $held.scopes $wanted.scopes | uniq | len }}
{{- $loses := gt $both (concat $wanted.tenants $wanted.scopes | len) }}
{{- $gains := gt $both (concat $held.tenants $held.scopes | len) }}
{{- $keepsATenant := lt (uniq $tenants | len) (len $tenants) }}
{{- if not $wanted.tenants }}
{{- else if or (not $keepsATenant) (gt $wanted.generation $held.generation) -}}
it gets a new password
{{- else if and $loses (gt (len $held.tenants) 1) (has "traces:read" $wanted.scopes) -}}
queries with its old user name get 401
{{- else if $gains -}}
its old user name lacks the new access
{{- end }}
{{- end }}

{{/* The user name of a token, but for the order of its parts. It takes the token's name and its login. */}}
{{- define "tempo-tenants.userName" -}}
{{- $login := last . }}
{{- join "|" $login.tenants }}.{{ join "-" $login.scopes | replace "traces:" "" }}.{{ first . }}
{{- if gt (int $login.generation) 1 }}-v{{ int $login.generation }}-{{ end }}
{{- end }}
