{{/*
Unites the selections that differ in one list alone, as src/policy/webhooks/shared_webhooks.cpp does. Takes {name: selection} of
_rule-webhooks.tpl, and returns the same as JSON, with each union in place of its members.
*/}}
{{- define "tempo-admission.sharedSelections" -}}
{{- $minSharingRules := 5 }}
{{- $listsOf := dict }}
{{- $qualified := dict }}
{{- range $name, $selection := . }}
{{- $_ := set $listsOf $name (include "tempo-admission.varyingLists" $selection | fromJsonArray) }}
{{- range get $listsOf $name }}
{{- $_ := set $qualified .allElse (add1 (get $qualified .allElse | default 0)) }}
{{- end }}
{{- end }}

{{- $all := dict }}
{{- $groups := dict }}
{{- range $name, $selection := . }}
{{- $list := dict }}
{{- range get $listsOf $name }}
{{- if and (not $list) (ge (get $qualified .allElse) $minSharingRules) }}
{{- $list = . }}
{{- end }}
{{- end }}
{{- if not $list }}
{{- $_ := set $all $name $selection }}
{{- else if hasKey $groups $list.allElse }}
{{- $group := get $groups $list.allElse }}
{{- $_ := set $group "items" (concat $group.items $list.items) }}
{{- else }}
{{- $_ := set $groups $list.allElse (set $list "first" (set $selection "name" (printf "rules-%d.shared" (add1 (len $groups))))) }}
{{- end }}
{{- end }}

{{- range $groups }}
{{- $items := uniq .items | sortAlpha }}
{{- if .label }}
{{- $items = printf "%s In %s" (splitList " " .label | first) (join "," $items) | append (without .first.labels .label) | uniq | sortAlpha }}
{{- end }}
{{- $_ := set $all .first.name (set .first .field $items) }}
{{- end }}
{{- toJson $all }}
{{- end }}

{{/*
Takes a selection, and returns its lists as JSON, in the order in which they are tried: [{field, label, items, allElse}]. `allElse`
is a text that is equal where all but this list is. `label` is the requirement, if the list has its values.
*/}}
{{- define "tempo-admission.varyingLists" -}}
{{- $rest := omit . "name" "nameLabel" }}
{{- $lists := list }}
{{- with .namespaces }}
{{- $kind := ternary "namespaces" "globs" (include "tempo-admission.arePlainNamespaces" . | empty | not) }}
{{- $lists = append $lists (dict "field" "namespaces" "items" . "allElse" (toJson (list $kind (omit $rest "namespaces")))) }}
{{- end }}
{{- with .names }}
{{- $lists = append $lists (dict "field" "names" "items" . "allElse" (toJson (list "names" (omit $rest "names")))) }}
{{- end }}
{{- range without .labels .nameLabel }}
{{- $part := splitn " " 3 . }}
{{- if eq $part._1 "In" }}
{{- $lists = append $lists (dict "field" "labels" "label" . "items" (splitList "," $part._2)
      "allElse" (toJson (list "label" $part._0 (without $.labels .) (omit $rest "labels")))) }}
{{- end }}
{{- end }}
{{- toJson $lists }}
{{- end }}
