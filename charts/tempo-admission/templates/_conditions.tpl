{{/* The CEL of the match conditions, as src/policy/webhooks writes it. An @ stands for the object. */}}

{{/* Takes a test of the variable o. */}}
{{- define "tempo-admission.forEitherObject" -}}
[object, oldObject].exists(o, o != null &&
  {{ . }})
{{- end }}

{{/* Takes a rule's keys, and returns as JSON the keys under which it finds its files. */}}
{{- define "tempo-admission.dataKeys" -}}
{{- $keys := list }}
{{- range toStrings . }}
{{- $keys = concat $keys (list . (trimSuffix ".gz" . | printf "%s.gz")) }}
{{- end }}
{{- uniq $keys | sortAlpha | toJson }}
{{- end }}

{{/* Takes a list of data keys. Empty without keys, and if they are too many for one expression. */}}
{{- define "tempo-admission.hasKey" -}}
{{- $expression := printf "['%s'].exists(k, %s)" (uniq . | sortAlpha | join "', '")
      (include "tempo-admission.forEitherObject" "(k in o.?data.orValue({}) || k in o.?binaryData.orValue({}))") }}
{{- if and . (le (len $expression) 16384) }}{{ $expression }}{{ end }}
{{- end }}

{{- define "tempo-admission.changesObject" -}}
object == null || oldObject == null ||
object.?data != oldObject.?data || object.?binaryData != oldObject.?binaryData ||
object.?immutable != oldObject.?immutable ||
object.metadata.?labels != oldObject.metadata.?labels ||
object.metadata.?annotations != oldObject.metadata.?annotations ||
object.metadata.?ownerReferences.orValue([]).exists(r,
  !(r in oldObject.metadata.?ownerReferences.orValue([])))
{{- end }}

{{- define "tempo-admission.mayBeTempos" -}}
(object != null && object.metadata.?name.orValue('').contains('tempo')) ||
(object != null && (
  'tempo.yaml' in object.?data.orValue({}) ||
  'tempo.yaml.gz' in object.?data.orValue({}) ||
  'tempo.yaml' in object.?binaryData.orValue({}) ||
  'tempo.yaml.gz' in object.?binaryData.orValue({})))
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

{{/* Takes [resource, globs]. The name of a Service may be generated after its mutation. */}}
{{- define "tempo-admission.hasName" -}}
{{- if eq (first .) "services" }}object.metadata.?name.orValue('') == '' ||{{ "\n" }}{{ end -}}
(object != null ? object : oldObject).metadata.?name.orValue(''){{ include "tempo-admission.matchesOneOf" (last .) }}
{{- end }}

{{/* Takes a list of globs. */}}
{{- define "tempo-admission.isInNamespace" -}}
request.namespace{{ include "tempo-admission.matchesOneOf" . }}
{{- end }}

{{/*
Takes a list of globs. A dot matches only a dot. The writer must also be allowed to read the namespace's ConfigMaps, because a verdict
reveals what is in them.
*/}}
{{- define "tempo-admission.isListedRelease" -}}
{{- $patterns := list }}
{{- range toStrings . }}
{{- $patterns = append $patterns (regexReplaceAll "[^-A-Za-z0-9*.]" . "?" | replace "." "[.]" | replace "?" "." | replace "*" ".*") }}
{{- end }}
{{- join "|" $patterns | printf "object.metadata.?labels[?'name'].orValue('').matches('^(%s)$')" }} &&
authorizer.group('').resource('configmaps').namespace(request.namespace).check('get').allowed()
{{- end }}

{{/*
The coarse condition of the one mutating webhook for a resource, as merged_condition.cpp writes it. Each selection of
_rule-webhooks.tpl adds one of its demands. Takes {selections, resource, charts}.
*/}}
{{- define "tempo-admission.mergedCondition" -}}
{{- $labels := list }}
{{- $names := list }}
{{- $namespaces := list }}
{{- $keys := list }}
{{- $isEverything := false }}
{{- range .selections }}
{{- $keys = concat $keys .dataKeys }}
{{- $label := "" }}
{{- range .labels }}
{{- $label = $label | default (regexFind "^\\S+ (In|Exists) .*" .) }}
{{- end }}
{{- if .nameLabel }}
{{- $labels = append $labels .nameLabel }}
{{- range $.charts }}
{{- $labels = append $labels (printf "helm.sh/chart In %s-*" .) }}
{{- end }}
{{- else if .chart }}
{{- $labels = append $labels (printf "helm.sh/chart In %s-*" .chart) }}
{{- else if $label }}
{{- $labels = append $labels (replace " Exists " " In *" $label) }}
{{- else if .names }}
{{- $names = concat $names .names }}
{{- else if .namespaces }}
{{- $namespaces = concat $namespaces .namespaces }}
{{- else }}
{{- $isEverything = true }}
{{- end }}
{{- end }}

{{- $globsOfLabel := dict }}
{{- range uniq $labels }}
{{- $part := splitn " " 3 . }}
{{- $_ := set $globsOfLabel $part._0 (concat (get $globsOfLabel $part._0 | default list) (splitList "," $part._2)) }}
{{- end }}
{{- $tests := list }}
{{- range $key, $globs := $globsOfLabel }}
{{- $value := printf "o.metadata.?labels[?'%s']" $key }}
{{- $tests = append $tests (uniq $globs | sortAlpha | include "tempo-admission.matchesOneOf" | printf "%s.hasValue() && %s.value()%s" $value $value
      | include "tempo-admission.forEitherObject") }}
{{- end }}
{{- with $names }}
{{- $tests = append $tests (include "tempo-admission.hasName" (list $.resource (uniq . | sortAlpha))) }}
{{- end }}
{{- with $namespaces }}
{{- $tests = append $tests (uniq . | sortAlpha | include "tempo-admission.isInNamespace") }}
{{- end }}
{{- $expression := ternary "true" (join ") ||\n(" $tests) $isEverything | printf "(%s)" }}
{{- with include "tempo-admission.hasKey" $keys }}
{{- $expression = printf "(%s) &&\n%s" $expression . }}
{{- end }}
{{- $expression }}
{{- end }}
