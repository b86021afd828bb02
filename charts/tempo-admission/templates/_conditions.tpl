{{/* The CEL of the match conditions, as src/policy/webhooks/key_condition.cpp writes it. An @ stands for the object. */}}

{{/* Takes a list of keys. */}}
{{- define "tempo-admission.hasFile" -}}
{{- $keys := list }}
{{- range . }}
{{- $keys = concat $keys (list (trimSuffix ".gz" .) (trimSuffix ".gz" . | printf "%s.gz")) }}
{{- end }}
{{- $tests := list }}
{{- range $map := list "data" "binaryData" }}
{{- range uniq $keys | sortAlpha }}
{{- $tests = append $tests (printf "'%s' in @.?%s.orValue({})" . $map) }}
{{- end }}
{{- end }}
{{- join " ||\n  " $tests | printf "(@ != null && (\n  %s))" }}
{{- end }}

{{/* Takes [name, keys], and returns a list as JSON. It is empty without keys, and if they are too many for one expression. */}}
{{- define "tempo-admission.keyConditions" -}}
{{- $hasFile := include "tempo-admission.hasFile" (last .) }}
{{- $expression := printf "%s ||\n%s" (replace "@" "object" $hasFile) (replace "@" "oldObject" $hasFile) }}
{{- ternary list (list (dict "name" (first .) "expression" $expression)) (or (empty (last .)) (gt (len $expression) 16384)) | toJson }}
{{- end }}

{{/* Takes a list of charts. */}}
{{- define "tempo-admission.isOfCharts" -}}
{{- toStrings . | uniq | sortAlpha | join "|" | printf "(@ != null && @.metadata.?labels[?'helm.sh/chart'].orValue('')\n  .matches('^(%s)-v?[0-9]+([._]|$)'))" }}
{{- end }}

{{/* Takes a list of globs. */}}
{{- define "tempo-admission.matchesOneOf" -}}
{{- $patterns := list }}
{{- range toStrings . }}
{{- $patterns = append $patterns (regexReplaceAll "[^-A-Za-z0-9*]" . "." | replace "*" ".*") }}
{{- end }}
{{- join "|" $patterns | printf ".matches('^(%s)$')" }}
{{- end }}

{{/* What a webhook of _rule-webhooks.tpl lets through, as one expression. */}}
{{- define "tempo-admission.asExpression" -}}
{{- $all := list }}
{{- with .namespaces }}
{{- $all = append $all (join "', '" . | printf "request.namespace in ['%s']") }}
{{- end }}
{{- $tests := list }}
{{- range .labels }}
{{- $part := splitn " " 3 . }}
{{- $test := printf "o.metadata.?labels[?'%s']%s" $part._0
      (ternary (replace "," "', '" $part._2 | printf ".orValue('?') in ['%s']") ".hasValue()" (hasSuffix "In" $part._1)) }}
{{- $tests = append $tests (ternary $test (printf "!(%s)" $test) (has $part._1 (list "In" "Exists"))) }}
{{- end }}
{{- with $tests }}
{{- $all = append $all (sortAlpha . | join " &&\n  " | printf "[object, oldObject].exists(o, o != null &&\n  %s)") }}
{{- end }}
{{- range .conditions }}
{{- $all = append $all (printf "(%s)" .expression) }}
{{- end }}
{{- join " &&\n" $all | default "true" | printf "(%s)" }}
{{- end }}
