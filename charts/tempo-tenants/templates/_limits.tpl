{{/*
Tempo's overrides file. A tenant's block is the common limits with its own over them; an empty block would refuse every span,
so it is left out. src/helm/tenants_chart.cpp does the same for `check`.
*/}}
{{- define "tempo-tenants.overrides" -}}
{{- $limits := .Values.limits | default dict }}
{{- $own := dict }}
{{- include "tempo-tenants.overlay" (list $own $limits.otherTenants) }}
{{- range $tenant, $entry := .Values.tenantsByName }}
{{- include "tempo-tenants.overlay" (list $own (dict $tenant (($entry | default dict).limits | default dict))) }}
{{- end }}
{{- $blocks := dict }}
{{- range $tenant, $_ := $own }}
{{- $block := dict }}
{{- include "tempo-tenants.overlay" (list $block $limits.common) }}
{{- include "tempo-tenants.overlay" (list $block .) }}
{{- if $block }}
{{- $_ := set $blocks $tenant $block }}
{{- end }}
{{- end }}
{{- toYaml (dict "overrides" $blocks) }}
{{- end }}

{{/*
Writes the second mapping over the first, which gets copies of its mappings. Any other value replaces, also a list, 0 and
false. A null counts as not written, because Helm drops some nulls and keeps others.
*/}}
{{- define "tempo-tenants.overlay" -}}
{{- $lower := first . }}
{{- range $key, $value := last . | default dict }}
{{- if kindIs "map" $value }}
{{- if not (kindIs "map" (get $lower $key)) }}
{{- $_ := set $lower $key dict }}
{{- end }}
{{- include "tempo-tenants.overlay" (list (get $lower $key) $value) }}
{{- else if not (kindIs "invalid" $value) }}
{{- $_ := set $lower $key $value }}
{{- end }}
{{- end }}
{{- end }}

{{/*
"NAME@DIGEST" of the limits, or nothing. Both ConfigMaps carry it, and the Job follows a declaration only while they agree.
The digest covers all that the webhook checks.
*/}}
{{- define "tempo-tenants.limitsRevision" -}}
{{- $limits := .Values.limits | default dict }}
{{- if $limits.configMap }}
{{- $checked := list (include "tempo-tenants.overrides" .) $limits.tempoVersion $limits.tempoConfigMap }}
{{- $limits.configMap }}@{{ join "\n" $checked | sha256sum | trunc 16 }}
{{- end }}
{{- end }}
