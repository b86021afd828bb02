{{/* Takes [defaults, the user's fields]. A null removes a field. `merge` would not let false or 0 win. */}}
{{- define "tempo-tenants.overlaid" -}}
{{- $fields := first . }}
{{- range $field, $value := last . }}
{{- $_ := set $fields $field $value }}
{{- if kindIs "invalid" $value }}
{{- $_ = unset $fields $field }}
{{- end }}
{{- end }}
{{- toYaml $fields }}
{{- end }}

{{/* The defaults are not in values.yaml, because --reuse-values would lose them. On OpenShift the namespace has users of its own. */}}
{{- define "tempo-tenants.podSecurityContext" -}}
{{- $defaults := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if not (.Capabilities.APIVersions.Has "security.openshift.io/v1") }}
{{- $_ := merge $defaults (dict "runAsUser" 65532 "runAsGroup" 65532 "fsGroup" 65532) }}
{{- end }}
{{- include "tempo-tenants.overlaid" (list $defaults .Values.podSecurityContext) }}
{{- end }}

{{- define "tempo-tenants.securityContext" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
{{- include "tempo-tenants.overlaid" (list $defaults .Values.securityContext) }}
{{- end }}
