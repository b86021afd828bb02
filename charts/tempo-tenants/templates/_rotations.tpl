{{/*
The tokens whose rotation this upgrade changes without replacing their password, with the generation that each has, as JSON.
The Job succeeds then, so only the notes can tell whoever runs Helm. The rule is that of src/provision/gateway_plan.cpp.
*/}}
{{- define "tempo-tenants.notRotated" -}}
{{- $stored := dict }}
{{- range (include "tempo-tenants.stored" . | fromYaml).tokens }}
{{- $_ := set $stored (toString .name) (toJson .rotation) }}
{{- end }}
{{- $file := "" }}
{{- $kept := dict }}
{{- range (include "tempo-tenants.lists" . | fromJson).tokens }}
{{- if and .rotation (ne (toJson .rotation) (get $stored .name)) (ne (toString .status) "inactive") }}
{{- $file = or $file (lookup "v1" "Secret" $.Release.Namespace $.Values.gateway.passwordSecret | dig "data" ".htpasswd" "" | b64dec) }}
{{- $newest := 1 }}
{{- range regexFindAll (printf `\.%s-v\d+-(m\d+-)?:` .name) $file -1 }}
{{- $newest = max $newest (regexReplaceAll `.*-v(\d+)-(m\d+-)?:` . "${1}") }}
{{- end }}
{{- $value := printf "%s-v%d-" .name $newest }}
{{- $generation := int .rotation.generation }}
{{- $declared := regexFind (printf `# declared %s \d+` $value) $file | splitList " " | last | default $newest | int }}
{{- $hasPassed := (toDate "2006-01-02T15:04:05Z07:00" (upper .rotation.oldValueUntil)).Before now }}
{{- $isRepeated := contains (printf "# planned %s %s\n" $value .rotation.oldValueUntil) $file }}
{{- /* After an uninstall, only the password file knows which generation was declared last. */}}
{{- $isUnchanged := and (not (hasKey $stored .name)) (eq $generation $declared) }}
{{- if not (or $isUnchanged (gt $generation $newest) (and (eq $generation (add1 $declared)) $hasPassed (not $isRepeated))) }}
{{- $_ := set $kept .name $newest }}
{{- end }}
{{- end }}
{{- end }}
{{- toJson $kept }}
{{- end }}
