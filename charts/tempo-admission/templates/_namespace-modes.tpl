{{/*
The notes about namespaceModes, as `policy validate` has them. Takes {entries, strictest, exempt}. `strictest` is the mode
where no entry matches. The program reports what is malformed.
*/}}
{{- define "tempo-admission.namespaceModes" -}}
{{- $entries := list }}
{{- range .entries }}
{{- if and (kindIs "map" .) (kindIs "slice" .namespaces) }}
{{- $mode := include "tempo-admission.lowerMode" (list (toString .mode) $.strictest) }}
{{- $entries = append $entries (dict "globs" (toStrings .namespaces) "mode" $mode) }}
{{- end }}
{{- end }}
{{- $all := append $entries (dict "globs" (list "*") "mode" .strictest) }}
{{- $taken := .exempt -}}
The mode of each namespace, by the first line that matches:
{{ range $number, $entry := $entries }}
{{- $changes := false }}
{{- range $glob := .globs }}
{{- $isDecided := include "tempo-admission.matches" (list $taken (list $glob)) }}
{{- range slice $all (add1 $number) }}
{{- if not $isDecided }}
{{- $isDecided = include "tempo-admission.matches" (list .globs (list $glob)) }}
{{- $arePatterns := and (regexMatch "[*?]" $glob) (regexMatch "[*?]" (join "" .globs)) }}
{{- $mayOverlap := or $isDecided $arePatterns (include "tempo-admission.matches" (list (list $glob) .globs)) }}
{{- $changes = or $changes (and $mayOverlap (ne .mode $entry.mode)) }}
{{- end }}
{{- end }}
{{- end }}
{{- $taken = concat $taken .globs }}
  {{ join ", " .globs }}: {{ .mode }}
{{- if not $changes }} (WARNING: this entry changes nothing; an entry only lowers the `mode` value){{ end }}
{{- end }}
{{- $unlisted := "" }}
{{- range $all }}
{{- $unlisted = $unlisted | default (ternary .mode "" (has "*" .globs)) }}
{{- end }}
  all unlisted namespaces: {{ $unlisted }}
{{- end }}

{{/* Takes namespaceModes. Empty if they lower the mode of every namespace. */}}
{{- define "tempo-admission.enforcesSomewhere" -}}
{{- $isDecided := false }}
{{- range append . (dict "namespaces" (list "*") "mode" "enforce") }}
{{- if and (not $isDecided) (kindIs "map" .) (kindIs "slice" .namespaces) }}
{{- if eq (toString .mode) "enforce" }}enforces{{ end }}
{{- $isDecided = has "*" .namespaces }}
{{- end }}
{{- end }}
{{- end }}

{{/* Not empty if one of the globs matches one of the names. Takes [globs, names]. */}}
{{- define "tempo-admission.matches" -}}
{{- range $glob := first . }}
{{- range last $ }}
{{- if regexMatch (toString $glob | regexQuoteMeta | replace "\\*" ".*" | replace "\\?" "[^*]" | printf "^%s$") . }}true{{ end }}
{{- end }}
{{- end }}
{{- end }}
